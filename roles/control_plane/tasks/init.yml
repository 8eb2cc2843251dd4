---
- name: Init | Initialize the first control plane
  quorum.kubernetes.kubeadm_init:
    documents: "{{ __control_plane_init_documents }}"
    certificate_authorities: "{{ kube_certificate_authorities }}"
    ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
    clean: "{{ control_plane_clean }}"
    timeout: "{{ control_plane_timeout }}"

---
- name: Files | Write the configuration files of the control plane
  quorum.kubernetes.kubeadm_config:
    documents: []
    part: files
    files: "{{ __control_plane_files }}"

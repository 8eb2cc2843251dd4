---
- name: Store | Store the configuration in the cluster for joins and upgrades
  quorum.kubernetes.kubeadm_config:
    documents: "{{ control_plane_documents }}"
    part: cluster
    timeout: "{{ control_plane_gate_timeout }}"

---
- name: Files | Write the configuration files of the control plane
  quorum.kubernetes.kubeadm_config:
    documents: []
    part: files
    files: "{{ query('quorum.kubernetes.control_plane_files', *control_plane_managed_files) }}"

---
- name: List everything that the hosts download
  quorum.kubernetes.cluster_downloads:
    directory: "{{ kube_downloads_directory or '' }}"
  run_once: true

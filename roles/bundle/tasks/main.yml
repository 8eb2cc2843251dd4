---
- name: Download, verify and pack everything that the cluster needs
  quorum.kubernetes.cluster_bundle:
    path: "{{ kube_bundle or '' }}"
    repositories: "{{ bundle_repositories }}"
  run_once: true

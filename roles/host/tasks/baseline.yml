---
- name: Baseline | Install a time daemon and raise the inotify limits
  quorum.kubernetes.host_baseline:
    steps: "{{ quorum_host.baseline }}"
    proxy: "{{ quorum_proxy }}"

---
- name: Configure the kernel for pods, and turn swap off
  quorum.kubernetes.host_setup:
    configurations: ["{{ __node_settings }}"]

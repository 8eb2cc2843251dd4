---
- name: Configure kernel modules, sysctls and swap
  quorum.kubernetes.host_setup:
    configurations: ["{{ __node_settings }}"]

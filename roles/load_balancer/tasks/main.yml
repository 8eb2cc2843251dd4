---
- name: Put haproxy in front of the API servers
  quorum.kubernetes.host_setup:
    configurations: ["{{ __load_balancer_settings }}"]

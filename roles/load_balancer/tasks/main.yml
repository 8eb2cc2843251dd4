---
- name: Configure the API server load balancer
  quorum.kubernetes.host_setup:
    configurations: ["{{ __load_balancer_settings }}"]

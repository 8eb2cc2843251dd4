---
# A load balancer that is down, or that lacks this backend server, sends it no traffic and must not block maintenance.
- name: API server | Set its state in the load balancers
  quorum.kubernetes.load_balancer_server:
    name: "{{ maintenance_node_name }}"
    state: "{{ __maintenance_api_server }}"
    exclusive: true
    grace: 1
    timeout: 0  # haproxy's health checks decide when it gets connections again
  delegate_to: "{{ item }}"
  loop: "{{ __maintenance_load_balancers if 'control_plane' in quorum_host.roles | default([]) else [] }}"
  register: __maintenance_backend
  ignore_unreachable: true
  failed_when: __maintenance_backend is failed and __maintenance_backend.code | default('') not in ['E2530', 'E2531']

---
- name: API server | Set its state in the load balancers
  quorum.kubernetes.load_balancer_server:
    name: "{{ maintenance_node_name }}"
    state: "{{ __maintenance_api_server }}"
    skip_unavailable: true
    exclusive: true
    grace: 1
    timeout: 0  # haproxy's health checks decide when it gets connections again
  delegate_to: "{{ __maintenance_balancer }}"
  loop: "{{ quorum_plan.load_balancer.hosts if 'control_plane' in quorum_host.roles | default([]) else [] }}"
  loop_control: {loop_var: __maintenance_balancer}

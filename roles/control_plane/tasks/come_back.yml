# Runs after leave.yml, even if the work in between has failed.
---
- name: Return to service | Enable this API server in the load balancers
  quorum.kubernetes.load_balancer_server:
    name: "{{ control_plane_node_name }}"
    state: ready
    skip_unavailable: true
    timeout: "{{ control_plane_return_timeout }}"
  delegate_to: "{{ __control_plane_balancer }}"
  loop: "{{ control_plane_load_balancers }}"
  loop_control: {loop_var: __control_plane_balancer}
  changed_when: false  # only reverts leave.yml
  vars: {__quorum_cleanup: true}

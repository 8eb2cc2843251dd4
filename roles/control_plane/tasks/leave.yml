# Takes a control plane out of service, and rolls back if that fails. come_back.yml returns it to service.
---
- name: Out of service | Wait until another API server is ready
  quorum.kubernetes.api_server_info:
    peers: "{{ __control_plane_other_addresses }}"
    timeout: "{{ control_plane_gate_timeout }}"
  register: __control_plane_api_server
  when: __control_plane_other_addresses | length > 0

- name: Out of service | Wait until etcd keeps its quorum without this member
  quorum.kubernetes.etcd_info:
    healthy: "{{ not __control_plane_is_repair }}"  # quorum is checked in any case
    endpoints: "{{ __control_plane_api_server.etcd_endpoints if __control_plane_is_repair else omit }}"
    step:
      action: restart
      member: "{{ control_plane_node_name }}"
    timeout: "{{ control_plane_gate_timeout }}"
  when: control_plane_local_etcd | bool

- name: Out of service | Move the endpoint's address to another host
  quorum.kubernetes.unmanaged_pods:
    step: move_endpoint
  when: quorum_host.moves_endpoint | default(false)

- name: Out of service | Move traffic and etcd leadership away
  block:
    - name: Out of service | Drain this API server from the load balancers
      quorum.kubernetes.load_balancer_server:
        name: "{{ control_plane_node_name }}"
        state: drained
        skip_unavailable: true
        exclusive: true
        close_connections: false  # the API server closes its connections itself when it stops
      delegate_to: "{{ __control_plane_balancer }}"
      loop: "{{ control_plane_load_balancers }}"
      loop_control: {loop_var: __control_plane_balancer}
      changed_when: false  # come_back.yml reverts this

    - name: Out of service | Transfer etcd leadership to another member
      quorum.kubernetes.etcd_member:
        name: "{{ control_plane_node_name }}"
        state: follower
        endpoints: "{{ __control_plane_api_server.etcd_endpoints if __control_plane_is_repair else omit }}"
      when: control_plane_local_etcd | bool
      changed_when: false  # a new etcd leader is not a configuration change
  rescue:
    - name: Out of service | Return the control plane to service
      ansible.builtin.include_tasks: come_back.yml

    - name: Out of service | Report the failure
      ansible.builtin.fail:
        # If the loop over the load balancers failed, the error messages are in its items.
        msg: >-
          {{ ansible_failed_result.results | default([ansible_failed_result])
             | selectattr('failed', 'defined') | selectattr('failed') | map(attribute='msg') | unique | join('; ')
             | default(ansible_failed_result.msg, true) }}

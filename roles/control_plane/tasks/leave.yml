# Runs before the work on a living control plane. If it fails, everything is put back. After the work, run come_back.yml.
---
- name: Leave | Wait until this is not the last ready API server
  quorum.kubernetes.api_server_info:
    others: "{{ __control_plane_other_addresses }}"
    timeout: "{{ control_plane_gate_timeout }}"
  register: __control_plane_api_server
  when: __control_plane_other_addresses | length > 0

- name: Leave | Wait until etcd can do without its member
  quorum.kubernetes.etcd_info:
    healthy: "{{ not __control_plane_repairs }}"  # the quorum rule applies in any case
    endpoints: "{{ __control_plane_api_server.etcd_endpoints if __control_plane_repairs else omit }}"
    step:
      action: restart
      member: "{{ control_plane_node_name }}"
    timeout: "{{ control_plane_gate_timeout }}"
  when: control_plane_local_etcd | bool

- name: Leave | Leave the load balancers and the leadership of etcd
  block:
    - name: Leave | Take this API server out of the load balancers
      quorum.kubernetes.load_balancer_server:
        name: "{{ control_plane_node_name }}"
        state: drained
        cut: false  # the API server closes its connections itself when it ends
      delegate_to: "{{ item }}"
      loop: "{{ control_plane_load_balancers }}"
      changed_when: false  # come_back.yml puts it back

    - name: Leave | Let another member lead etcd
      quorum.kubernetes.etcd_member:
        name: "{{ control_plane_node_name }}"
        state: follower
        endpoints: "{{ __control_plane_api_server.etcd_endpoints if __control_plane_repairs else omit }}"
      when: control_plane_local_etcd | bool
      changed_when: false  # the leader is not part of the configuration
  rescue:
    - name: Leave | Put it back into service
      ansible.builtin.include_tasks: come_back.yml

    - name: Leave | Say why it failed
      ansible.builtin.fail:
        # After the loop over the load balancers, each item has a reason of its own.
        msg: >-
          {{ ansible_failed_result.results | default([ansible_failed_result])
             | selectattr('failed', 'defined') | selectattr('failed') | map(attribute='msg') | unique | join('; ')
             | default(ansible_failed_result.msg, true) }}

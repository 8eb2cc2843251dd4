---
- name: Member | Defragment the member while other API servers take the traffic
  block:
    - name: Member | Drain its API server from the load balancers
      quorum.kubernetes.load_balancer_server:
        name: "{{ __defrag_member.name }}"
        state: drained
        skip_unavailable: true
        exclusive: true
        close_connections: "{{ __defrag_member.db_size_in_use >= defrag_disconnect_mib | int * 1024 * 1024 }}"
      delegate_to: "{{ __defrag_balancer }}"
      loop: "{{ __defrag_drain_from }}"
      loop_control: {loop_var: __defrag_balancer}
      changed_when: false  # reverted below

    - name: Member | Defragment {{ __defrag_member.name }}
      quorum.kubernetes.etcd_defrag:
        step: defragment
        member: "{{ __defrag_member.id }}"
        timeout: "{{ defrag_timeout }}"
  always:
    - name: Member | Enable its API server in the load balancers
      quorum.kubernetes.load_balancer_server:
        name: "{{ __defrag_member.name }}"
        state: ready
        skip_unavailable: true
        timeout: "{{ defrag_timeout }}"
      delegate_to: "{{ __defrag_balancer }}"
      loop: "{{ __defrag_drain_from }}"
      loop_control: {loop_var: __defrag_balancer}
      changed_when: false  # only reverts the drain
      vars: {__quorum_cleanup: true}

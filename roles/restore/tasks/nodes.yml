---
- name: Nodes | Delete the Node objects of hosts that were removed or lost
  quorum.kubernetes.restore_nodes:
    nodes: "{{ __restore_plan.nodes }}"
    restarted: "{{ __restore_plan.restarted }}"
    bridges: "{{ __restore_plan.bridges }}"
    timeout: "{{ restore_timeout }}"
  delegate_to: "{{ restore_signer }}"
  run_once: true
  register: __restore_reconciled

- name: Nodes | Reset the pod network if the node has, or will get, another pod CIDR
  quorum.kubernetes.restore_pod_network:
  when: quorum_host.node_name in __restore_reconciled.stale_bridges + __restore_unregistered

- name: Nodes | Wait until the workers that joined since the backup have registered again
  quorum.kubernetes.restore_nodes:
    nodes: "{{ __restore_plan.nodes }}"
    restarted: "{{ __restore_unregistered }}"
    timeout: "{{ restore_timeout }}"
  delegate_to: "{{ restore_signer }}"
  run_once: true
  when: __restore_unregistered | length > 0

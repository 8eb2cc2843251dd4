---
- name: Verify | Wait until the nodes of the restored cluster are Ready
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    nodes_ready: "{{ __restore_nodes }}"
    nodes_changed: "{{ __restore_nodes }}"
    timeout: "{{ restore_timeout }}"
  vars:
    # Without a pod network no node becomes Ready.
    __restore_nodes: "{{ quorum_plan.nodes | map(attribute='name') if kube_network_plugin != 'none' or __quorum_cni != '' else [] }}"
  when: not ansible_check_mode

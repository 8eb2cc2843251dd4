---
- name: Check | Require at least one host
  ansible.builtin.assert:
    that: __remove_node_hosts | length > 0
    fail_msg: >-
      E2521 kube_remove_hosts is empty. Fix: list the hosts to remove, for example
      -e kube_remove_hosts={{ remove_node_nodes | last | default('w1') }}
    quiet: true
  run_once: true

- name: Check | Require that all hosts are in the inventory
  ansible.builtin.assert:
    that: __remove_node_unknown | length == 0
    fail_msg: >-
      E1001 {{ __remove_node_unknown | join(', ') }} is not a node in the inventory (nodes: {{ remove_node_nodes | join(' ') }}).
      Fix: add a node to the inventory before you remove it, even if it is unreachable.
      If it is a failed etcd host or load balancer, reinstall or replace it, then run cluster.yml
    quiet: true
  run_once: true

- name: Check | Group the hosts
  ansible.builtin.add_host:
    name: "{{ __remove_node_host }}"
    groups: quorum_selected
  loop: "{{ __remove_node_hosts }}"
  loop_control: {loop_var: __remove_node_host}
  changed_when: false  # only changes the in-memory inventory

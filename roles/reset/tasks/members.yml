# Asks etcd for its members and Nodes, because the inventory may be outdated and --limit hides hosts.
# The playbook sets __reset_members (the hosts with etcd), __reset_own_node_name, __reset_node_names and __reset_is_external.
---
- name: Members | Record this host's node name
  ansible.builtin.set_fact:
    __reset_node_name: "{{ __reset_own_node_name | default(inventory_hostname) }}"

# Inside the loop, the registered variable holds the result of the previous item.
- name: Members | Query etcd until a member reports a quorum
  quorum.kubernetes.etcd_info:
    ca_cert: "{{ '/etc/etcd/pki/ca.crt' if __reset_is_external else omit }}"
    client_cert: "{{ '/etc/etcd/pki/client.crt' if __reset_is_external else omit }}"
    client_key: "{{ '/etc/etcd/pki/client.key' if __reset_is_external else omit }}"
    list_nodes: "{{ ansible_limit is not defined }}"
  delegate_to: "{{ __reset_member }}"
  loop: "{{ __reset_members_to_query if inventory_hostname == ansible_play_hosts[0] else [] }}"
  loop_control: {loop_var: __reset_member}
  register: __reset_etcd
  when: __reset_etcd.members | default([]) | selectattr('healthy') | length == 0
  failed_when: false  # a broken cluster can be reset
  ignore_unreachable: true
  any_errors_fatal: false  # like run_once, it would override ignore_unreachable

- name: Members | Record whether etcd has lost its quorum
  ansible.builtin.set_fact:
    __reset_quorum_lost: "{{ ansible_limit is defined and __reset_etcd_remains and not __reset_has_quorum }}"
  run_once: true

- name: Members | Warn about hosts that are not in the inventory
  ansible.builtin.debug:
    msg: >-
      W1027 the cluster has nodes or etcd members that are not in the inventory: {{ __reset_unlisted | join(', ') }}.
      They keep running, with their data and keys. Fix: add them to the inventory, then run reset.yml
  run_once: true
  when: ansible_limit is not defined and __reset_unlisted | length > 0

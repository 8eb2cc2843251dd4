---
- name: Sort | Group the hosts by removal type
  ansible.builtin.group_by:
    key: "quorum_remove_{{ __remove_node_todo.kind }}"
  changed_when: false

---
- name: Group | Group the hosts by removal type
  ansible.builtin.group_by:
    key: "quorum_remove_{{ __remove_node_steps.kind }}"
  changed_when: false

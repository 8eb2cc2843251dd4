---
- name: Group | Group the hosts by removal type
  ansible.builtin.group_by:
    # quorum_remove_control_plane, quorum_remove_dead_control_plane, quorum_remove_worker
    key: "quorum_remove_{{ __remove_node_steps.kind }}"
  changed_when: false

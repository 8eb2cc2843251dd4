---
- name: End | Record that the restore is finished
  ansible.builtin.file:
    path: "{{ __restore_marker }}"
    state: absent

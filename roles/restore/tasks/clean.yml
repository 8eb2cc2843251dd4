---
- name: Clean | Remove the unpacked backup
  ansible.builtin.file:
    path: "{{ __restore_work_directory }}"
    state: absent

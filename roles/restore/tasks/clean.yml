---
- name: Clean | Remove the unpacked backup
  ansible.builtin.file:
    path: "{{ __restore_folder }}"
    state: absent

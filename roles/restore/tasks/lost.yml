---
- name: Lost | Keep the lost hosts out of the exit status
  ansible.builtin.meta: clear_host_errors

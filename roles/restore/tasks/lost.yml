---
# Only copies of older playbooks use this.
- name: Lost | Keep the lost hosts out of the exit status
  ansible.builtin.meta: clear_host_errors

---
- name: Report that the inventory is valid
  ansible.builtin.debug:
    msg: The inventory is valid. No host was contacted. Run with --check --diff to preview the changes.
  run_once: true

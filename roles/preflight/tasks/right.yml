---
# Copies of the cluster.yml of 922012a use this name.
- name: Report that the inventory is valid
  ansible.builtin.import_tasks: report_valid.yml

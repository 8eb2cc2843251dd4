---
# Copies of the cluster.yml of 922012a use this name.
- name: Check that all hosts are reachable
  ansible.builtin.import_tasks: require_reachable.yml

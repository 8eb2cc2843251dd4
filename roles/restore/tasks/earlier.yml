---
# Copies of the restore.yml of 922012a use this name.
- name: Remove a backup that an older version unpacked
  ansible.builtin.import_tasks: legacy_cleanup.yml

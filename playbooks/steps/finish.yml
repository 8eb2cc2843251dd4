---
- name: Release the cluster lock
  ansible.builtin.import_playbook: unlock.yml

- name: Report the skipped hosts
  ansible.builtin.import_playbook: exit_status.yml

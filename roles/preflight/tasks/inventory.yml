---
- name: Validate the inventory
  ansible.builtin.import_tasks: "{{ lookup('quorum.kubernetes.after_variables', 'check.yml') }}"

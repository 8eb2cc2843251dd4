---
- name: Schedule the hooks of new nodes
  hosts: "{{ groups['quorum_join_hooks'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Record the pending hooks
      ansible.builtin.include_role:
        name: quorum.kubernetes.hooks
        tasks_from: before_join

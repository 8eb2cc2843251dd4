---
# One at a time, so that a failed hook stops the run before the next node.
- name: Run the hooks of new nodes
  hosts: "{{ groups['quorum_join_hooks'] | default([]) }}"
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Run the pending hooks
      ansible.builtin.include_role:
        name: quorum.kubernetes.hooks
        tasks_from: after_join
        public: true  # roles that a hook calls may read its variables

---
# This denies no traffic between nodes, so it needs no rollout.

- name: Open the firewalls
  hosts: quorum_firewall
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Add the missing firewall rules
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: firewall

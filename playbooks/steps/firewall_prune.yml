---
# This runs late, when old endpoints and removed add-ons no longer use their ports.

- name: Remove obsolete firewall rules
  hosts: "{{ groups['quorum_firewall_prune'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the added rules that the cluster no longer needs
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: firewall
      vars:
        __host_firewall_state: pruned

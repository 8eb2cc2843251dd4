---
# Rebuild damaged nodes. Recreate objects that kubeadm installed and that were deleted, and update those that a restore has
# rolled back.

- name: Rebuild the state of damaged nodes
  hosts: "{{ groups['quorum_rebuild'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: Rebuild the node's state
      ansible.builtin.include_role:
        name: quorum.kubernetes.repair
        tasks_from: node

# This play targets all hosts and delegates its task to a control plane, so that it works even if --limit excludes that host.
- name: Restore kubeadm's objects
  hosts: "{{ groups['quorum_repair'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Recreate the missing objects
      ansible.builtin.include_role:
        name: quorum.kubernetes.repair

# Without API access or kubeadm's ConfigMaps, the first plan could not detect changed settings or run all checks, so plan again.
- name: Gather facts and plan again
  ansible.builtin.import_playbook: hosts.yml
  vars:
    __queried_hosts: "{{ groups['quorum_planned'] if __is_repaired and not ansible_check_mode else [] }}"
    __is_repaired: "{{ 'quorum_repair' in groups or 'quorum_rebuild' in groups }}"
    __required_group: quorum_planned

---
# Rebuild damaged nodes. Recreate objects that kubeadm installed and that were deleted, and update those that a restore has
# rolled back.

- name: Rebuild the state of damaged nodes
  hosts: quorum_rebuild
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
  hosts: quorum_repair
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
    __queried_hosts: quorum_replan
    __required_group: quorum_planned

---
# Install or remove the systemd timer that takes etcd snapshots.

- name: Schedule etcd snapshots
  hosts: quorum_etcd_snapshot
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install or remove the snapshot timer
      ansible.builtin.include_role:
        name: quorum.kubernetes.backup
        tasks_from: schedule

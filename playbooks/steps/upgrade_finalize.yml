---
# Verifies the upgraded cluster, and upgrades what runs on it.

- name: Schedule etcd snapshots
  ansible.builtin.import_playbook: snapshots.yml

- name: Configure cluster DNS
  ansible.builtin.import_playbook: dns.yml

- name: Finalize the cluster
  ansible.builtin.import_playbook: handover.yml
  vars:
    # Each node has passed its own health check. Only the last ones can have failed since without missing a heartbeat.
    __last_changed: >-
      {{ (__upgrade_plan.batches | default([]))[-1:] | flatten | map('extract', quorum_plan.hosts, 'node_name') }}

- name: Report that the route ends early
  hosts: quorum_upgrade_unfinished
  gather_facts: false
  tasks:
    - name: Say what the next step needs
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_pause

- name: Upgrade the add-ons
  ansible.builtin.import_playbook: addons.yml

- name: Check the workloads of earlier drains
  hosts: quorum_upgrade_workloads
  gather_facts: false
  become: true
  tasks:
    - name: Wait for the workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: recover

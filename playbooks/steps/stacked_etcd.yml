---
# The part of an upgrade of stacked etcd that kubeadm does not do. A trial, a rollback and a downgrade leave etcd alone.

- name: Download etcd images
  hosts: "{{ (__etcd.intermediate_hosts + __etcd.hosts) | unique(case_sensitive=true) if __etcd else [] }}"
  gather_facts: false
  become: true
  serial: 1
  vars: &plan
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __etcd: "{{ __plan.etcd_upgrade if __plan.upgrade.action | default('') in ['upgrade', 'commit'] and __is_due | default(true) else {} }}"
    __has_intermediate: >-
      {{ __etcd.intermediate_hosts | map('extract', hostvars)
         | selectattr('__upgrade_etcd_pull.unavailable', 'defined') | list | length == 0 }}
    __control_planes: "{{ groups['kube_control_plane'] | select('in', groups['quorum_planned']) | list }}"
    __later_hosts: "{{ groups['quorum_upgrade_control_plane'] | default([]) + groups['quorum_upgrade_worker'] | default([]) }}"
  tasks:
    - name: Pull the images
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_fetch
      vars:
        __upgrade_etcd_intermediate: "{{ __has_intermediate and inventory_hostname in __etcd.intermediate_hosts }}"

# If control planes are upgraded too, there is a snapshot already.
- name: Take a snapshot before etcd is upgraded
  hosts: "{{ __control_planes[:1] if __etcd and __etcd.hosts and not groups['quorum_upgrade_control_plane'] | default([]) else [] }}"
  gather_facts: false
  become: true
  vars: *plan
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

- name: Upgrade etcd to the required patch release
  hosts: "{{ __etcd.intermediate_hosts if __etcd and __has_intermediate else [] }}"
  gather_facts: false
  become: true
  serial: 1
  vars: *plan
  tasks:
    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: deadline
      when: quorum_plan.stop | length > 0 and 'unverified' not in quorum_plan.changes[inventory_hostname] | default([])

    - name: Upgrade this member
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_member
      vars:
        __upgrade_etcd_intermediate: true

- name: Upgrade etcd
  hosts: "{{ __etcd.hosts if __etcd else [] }}"
  gather_facts: false
  become: true
  serial: 1
  vars: *plan
  tasks:
    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: deadline
      when: quorum_plan.stop | length > 0 and 'unverified' not in quorum_plan.changes[inventory_hostname] | default([])

    - name: Upgrade this member
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_member
      vars:
        __upgrade_etcd_intermediate: false

- name: Store etcd's version in the cluster
  hosts: "{{ __control_planes[:1] if __etcd and __etcd.store else [] }}"
  gather_facts: false
  become: true
  vars: *plan
  tasks:
    - name: Update kubeadm-config
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_store

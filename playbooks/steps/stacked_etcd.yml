---
# The part of an upgrade of stacked etcd that kubeadm does not do.

- name: Download etcd images
  hosts: quorum_upgrade_etcd_download
  gather_facts: false
  become: true
  serial: 1
  tags: [download]
  tasks:
    - name: Pull the images
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_fetch

- name: Take a snapshot before etcd is upgraded
  hosts: quorum_upgrade_etcd_snapshot
  gather_facts: false
  become: true
  tasks:
    - name: Take and verify the snapshot
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: snapshot

- name: Upgrade etcd to the required patch release
  hosts: quorum_upgrade_etcd_intermediate
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_upgrade_etcd_intermediate
      rollout_role: quorum.kubernetes.upgrade
      rollout_tasks: etcd_intermediate

- name: Upgrade etcd
  hosts: quorum_upgrade_etcd
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_upgrade_etcd
      rollout_role: quorum.kubernetes.upgrade
      rollout_tasks: etcd_member

- name: Store etcd's version in the cluster
  hosts: quorum_upgrade_etcd_store
  gather_facts: false
  become: true
  tasks:
    - name: Update kubeadm-config
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: etcd_store

---
# Compact etcd, defragment one member at a time, and clear a NOSPACE alarm. A full etcd also gets a raised kube_etcd_quota_mib.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: defrag

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain

- name: Defragment etcd
  hosts: quorum_first
  gather_facts: false
  become: true
  roles:
    - role: quorum.kubernetes.defrag

- name: Re-enable API servers in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml

---
# Restores namespaces, or rehearses a restore. The cluster keeps running.
- name: Gather facts and plan
  ansible.builtin.import_playbook: hosts.yml
  vars:
    __purpose: maintain
    __queried_hosts: ~^(kube_control_plane|etcd)$
    __has_no_hosts: "{{ not __opens_backup }}"

- name: Transfer the bundle
  ansible.builtin.import_playbook: bundle.yml

- name: Open the backup beside the cluster
  hosts: quorum_open_backup
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the namespaces, or rehearse
      ansible.builtin.import_role:
        name: quorum.kubernetes.restore
        tasks_from: beside

---
# Save a verified etcd snapshot and the PKI in one encrypted file, and copy it to the controller and to kube_backup_repository.
# The passphrase comes from ansible-vault or from KUBE_BACKUP_PASSPHRASE in the environment.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: backup

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain
    __queried_hosts: ~^(kube_control_plane|etcd)$

- name: Back up the cluster
  ansible.builtin.import_playbook: steps/backup.yml

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml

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

- name: Encrypt the CA of external etcd
  hosts: "{{ groups['etcd'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Encrypt the etcd CA for the backup
      ansible.builtin.import_role:
        name: quorum.kubernetes.backup
        tasks_from: seal

- name: Back up the cluster
  hosts: quorum_first
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    __etcd_hosts: "{{ groups['quorum_etcd_ca_archived'] | default([]) }}"
    __encrypted_archives: "{{ __etcd_hosts | map('extract', hostvars, ['__backup_ca_archive', 'sealed']) }}"
  tasks:
    - name: Back up the cluster
      ansible.builtin.import_role:
        name: quorum.kubernetes.backup
      vars:
        backup_more_secrets: "{{ dict(__etcd_hosts | zip(__encrypted_archives)) }}"

- name: Release the cluster lock
  ansible.builtin.import_playbook: steps/unlock.yml

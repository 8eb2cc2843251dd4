---
- name: Encrypt | Encrypt the external etcd CA for the backup
  quorum.kubernetes.sealed_files:
    paths: ["{{ __backup_etcd_ca }}.crt", "{{ __backup_etcd_ca }}.key"]
    passphrase: "{{ __quorum_backup_passphrase }}"
  register: __backup_ca_archive

- name: Encrypt | Check that a host has the CA key
  ansible.builtin.assert:
    that: __backup_etcd_ca ~ '.key' in __backup_archived_paths
    fail_msg: >-
      E2359 {{ __backup_etcd_ca }}.key is not on {{ ansible_play_hosts | join(', ') }}. Without this key, the backup cannot
      restore etcd if all etcd hosts are lost.
      Fix: include the host that has the key, or restore the key from an earlier backup
    quiet: true
  run_once: true

# Not every etcd host contributes an archive: the user may exclude unreachable ones with --limit.
- name: Encrypt | Record the hosts that contributed to the backup
  ansible.builtin.group_by:
    key: quorum_etcd_ca_archived
  changed_when: false  # only changes the in-memory inventory

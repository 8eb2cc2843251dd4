---
- name: Secrets | Restore the private keys
  quorum.kubernetes.cluster_restore:
    backup: "{{ __restore_file }}"
    cluster: "{{ kube_cluster_name }}"
    passphrase: "{{ __restore_passphrase }}"
    directory: "{{ __restore_unpack_directory }}"
    paths: "{{ restore_secrets }}"
    managed_files: true
    # Keep an existing EncryptionConfiguration if the etcd data may be newer than the backup, because it may need newer keys.
    encryption_config: "{{ 'if_missing' if __restore_data_may_be_newer else 'replace' }}"
  when: __restore_has_backup and not ansible_check_mode

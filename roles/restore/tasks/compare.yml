---
# In check mode and before the confirmation the backup is not on the host, so only its small encrypted part is sent.
- name: Compare | Check whether keys were rotated since the backup
  quorum.kubernetes.restore_keys:
    directory: "{{ __restore_unpack_directory }}"
    content: "{{ __restore_encrypted_part if __restore_is_preview | default(false) else '' }}"
    passphrase: "{{ __restore_passphrase }}"
    ca_cert_hash: "{{ restore_ca_cert_hash }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
    keep_etcd: "{{ kube_restore_keep_etcd }}"
  register: __restore_keys
  when: not __restore_is_preview | default(false) or (kube_restore_backup is truthy and __quorum_backup_passphrase | length > 0)

- name: Compare | Report that the backup cannot be opened
  ansible.builtin.debug:
    msg: >-
      The keys were not compared, because that needs a backup file and its passphrase.
      If the backup is from before a rotation, the restore brings back the old keys (W2900).
  run_once: true
  when: __restore_keys is skipped

---
# In check mode the backup is not on the host, so only its small encrypted part is sent.
- name: Compare | Check whether keys were rotated since the backup
  quorum.kubernetes.restore_keys:
    directory: "{{ __restore_unpack_directory }}"
    content: "{{ __restore_encrypted_part if ansible_check_mode else '' }}"
    passphrase: "{{ __restore_passphrase }}"
    ca_cert_hash: "{{ restore_ca_cert_hash }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
    keep_etcd: "{{ restore_keep_etcd }}"
  register: __restore_keys
  when: not ansible_check_mode or (restore_backup | length > 0 and restore_passphrase | length > 0)

- name: Compare | Report that check mode cannot open the backup
  ansible.builtin.debug:
    msg: >-
      The keys were not compared, because check mode needs a backup file and its passphrase.
      If the backup is from before a rotation, the restore brings back the old keys (W2900).
  run_once: true
  when: __restore_keys is skipped

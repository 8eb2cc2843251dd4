---
- name: Keys | Replace rotated keys and reissue their certificates
  quorum.kubernetes.restore_keys:
    state: restored
    directory: "{{ __restore_unpack_directory }}"
    passphrase: "{{ __restore_passphrase }}"
    # On new control planes, only the CA that the workers trust shows a rotation.
    ca_cert_hash: "{{ __restore_plan.ca_cert_hash | default('') }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
  when: __restore_has_backup and not ansible_check_mode

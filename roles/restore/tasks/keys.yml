---
- name: Keys | Replace rotated keys and reissue their certificates
  quorum.kubernetes.restore_keys:
    state: restored
    directory: "{{ __restore_unpack_directory }}"
    passphrase: "{{ __restore_passphrase }}"
  when: not ansible_check_mode

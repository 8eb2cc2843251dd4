---
- name: Worker | Check that the kubelet and its pods use the restored keys
  quorum.kubernetes.restore_kubelet:
    ca: "{{ __restore_signer_keys.ca }}"
    token_key_ids: "{{ __restore_signer_keys.token_key_ids }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
  register: __restore_kubelet
  when: __restore_has_backup  # otherwise no key has changed

- name: Worker | Sign the kubelet's client certificate with the restored CA
  quorum.kubernetes.restore_kubelet:
    state: signed
    certificate: "{{ __restore_kubelet.unsigned }}"
    node_name: "{{ restore_name }}"
  delegate_to: "{{ restore_signer }}"
  throttle: 5  # below sshd's MaxSessions
  register: __restore_signed
  when: __restore_kubelet.unsigned is defined

- name: Worker | Install the restored CA and restart the kubelet
  quorum.kubernetes.restore_kubelet:
    ca: "{{ __restore_signer_keys.ca }}"
    related_ca_hashes: "{{ restore_related_ca_hashes }}"
    certificate: "{{ __restore_signed.certificate }}"
  when: __restore_kubelet.unsigned is defined

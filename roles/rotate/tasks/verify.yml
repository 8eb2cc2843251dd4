---
- name: Verify | Log in with the retired and with the current keys
  quorum.kubernetes.kube_rotation:
    step: verify
    scan_etcd: "{{ inventory_hostname == __rotate_next.plan.scanner }}"
  register: __rotate_verified

- name: Verify | Show the proofs
  ansible.builtin.debug:
    msg: "{{ __rotate_verified.proofs | map('regex_replace', '^', inventory_hostname ~ ': ') }}"
  when: __rotate_verified.proofs | length > 0

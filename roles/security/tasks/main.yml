# Each task must succeed on all control planes before the next one starts, so the play needs any_errors_fatal and no serial.
---
- name: Wait until every API server can read encrypted Secrets
  quorum.kubernetes.kube_encryption:
    step: verify
    timeout: "{{ security_timeout }}"
  when: not security_new_cluster | bool

- name: Switch the provider that API servers write Secrets with
  quorum.kubernetes.kube_encryption:
    step: switch
    encrypt: "{{ security_encrypt }}"
    timeout: "{{ security_timeout }}"
  when: not security_new_cluster | bool

- name: Make sure that etcd stores all Secrets with that provider
  quorum.kubernetes.kube_encryption:
    step: "{{ 'record' if security_new_cluster | bool else 'rewrite' }}"
    encrypt: "{{ security_encrypt }}"
    timeout: "{{ security_timeout }}"
    purge: "{{ 'always_defer' if security_purge_etcd | bool else 'never' }}"
  register: __security_rewrite
  run_once: true

- name: Remove the unencrypted old values from etcd
  ansible.builtin.include_tasks: purge.yml
  when: __security_rewrite.needs_purge | default(false) and inventory_hostname == ansible_play_hosts[0]

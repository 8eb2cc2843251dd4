---
- name: Certificates | Generate keys and certificate signing requests
  quorum.kubernetes.etcd_certificates:
    state: requested
    directory: "{{ __etcd_pki }}"
    certificates: "{{ __etcd_member_certificates if etcd_is_member | bool else __etcd_client_certificates }}"
    # A value above the default can force a renewal.
    renew_days: >-
      {{ etcd_renew_days | int if etcd_renew_days | int > 90 else [etcd_renew_days | int, etcd_certificate_days | int // 2] | min }}
  register: __etcd_report

- name: Certificates | Sign the requests of all hosts
  quorum.kubernetes.etcd_certificates:
    state: signed
    directory: "{{ __etcd_pki }}"
    plan: "{{ __etcd_signing }}"
    ca_certificate: "{{ etcd_certificate_authority.certificate | default('') if not __etcd_signing.ca else '' }}"
    ca_key: "{{ etcd_certificate_authority.key | default('') if not __etcd_signing.ca else '' }}"
    days: "{{ etcd_certificate_days }}"
  delegate_to: "{{ __etcd_signing.host }}"
  run_once: true
  when: __etcd_signing.requests | length > 0 or __etcd_signing.problem | length > 0
  register: __etcd_signed

- name: Certificates | Read the CA key for members that lack it
  run_once: true
  when: __etcd_signing.recipients | length > 0 and not ansible_check_mode
  block:
    - name: Certificates | Read the CA key without logging it
      quorum.kubernetes.builtin_slurp:
        src: "{{ __etcd_pki }}/ca.key"
      delegate_to: "{{ __etcd_signing.host }}"
      no_log: true
      register: __etcd_ca_key
  rescue:
    - name: Certificates | Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }} ({{ __etcd_signing.host }})"

- name: Certificates | Copy the CA key
  quorum.kubernetes.etcd_certificates:
    state: shared
    directory: "{{ __etcd_pki }}"
    ca_certificate: "{{ __etcd_ca }}"
    ca_key: "{{ __etcd_ca_key.content | default('') | b64decode }}"
  when: etcd_is_member | bool and inventory_hostname in __etcd_signing.recipients
  register: __etcd_ca_key  # drops the key from the variables of all hosts, also of skipped ones

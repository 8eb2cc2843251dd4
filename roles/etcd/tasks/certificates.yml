---
- name: Certificates | Generate keys and certificate signing requests
  quorum.kubernetes.etcd_certificates:
    state: requested
    directory: "{{ __etcd_pki }}"
    certificates: "{{ __etcd_member_certificates if etcd_is_member | bool else __etcd_client_certificates }}"
    renew_days: "{{ etcd_renew_days }}"
  register: __etcd_report

# Only one host has the CA key. Keys never leave their host.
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

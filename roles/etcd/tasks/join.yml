---
- name: Join | Add the member as a learner, then promote it
  quorum.kubernetes.etcd_service:
    state: joined
    name: "{{ etcd_name }}"
    members: "{{ etcd_members }}"
    token: "{{ etcd_token }}"
    data_directory: "{{ __etcd_data_directory }}"
    unusable: "{{ quorum_host.unusable_member | default(false) }}"
    ca_cert: "{{ __etcd_pki }}/ca.crt"
    client_cert: "{{ __etcd_pki }}/client.crt"
    client_key: "{{ __etcd_pki }}/client.key"
    timeout: "{{ etcd_timeout }}"

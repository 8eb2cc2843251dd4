---
- name: Health | Wait until all members are healthy and report the same leader
  quorum.kubernetes.etcd_info:
    healthy: true
    members: "{{ etcd_members | map(attribute='name') }}"
    only_nodes: "{{ etcd_only_nodes }}"
    endpoints: "{{ etcd_members | map(attribute='client_url') }}"
    ca_cert: "{{ __etcd_pki }}/ca.crt"
    client_cert: "{{ __etcd_pki }}/client.crt"
    client_key: "{{ __etcd_pki }}/client.key"
    timeout: "{{ etcd_timeout }}"
  when: not ansible_check_mode

---
- name: Configure | Write the certificates, the configuration and the systemd unit
  quorum.kubernetes.host_config:
    files: "{{ __etcd_files }}"
    services: "{{ [{'name': 'etcd', 'enabled': true}] if etcd_is_member | bool else [] }}"

# Only for a member that this role does not start: start.yml and restart.yml write the settings, and can roll them back.
---
- name: Configure | Write the certificates, the configuration and the systemd unit
  quorum.kubernetes.host_config:
    files: "{{ __etcd_certificate_files + (__etcd_setting_files if etcd_is_member | bool else []) }}"
    services: "{{ [{'name': 'etcd', 'enabled': true}] if etcd_is_member | bool else [] }}"

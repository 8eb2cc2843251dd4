---
# In systemd units a single % starts a specifier.
__backup_unit_directory: "{{ backup_directory | replace('%', '%%') }}"

# Only one external etcd host has the CA key.
__backup_etcd_ca: /etc/etcd/pki/ca
__backup_sealed_paths: "{{ ansible_play_hosts | map('extract', hostvars, ['__backup_sealed', 'paths']) | flatten }}"

__backup_etcd_pki: "{{ '/etc/etcd/pki' if backup_external_etcd | bool else '/etc/kubernetes/pki/etcd' }}"
__backup_etcd_name: "{{ 'client' if backup_external_etcd | bool else 'healthcheck-client' }}"
__backup_etcd_client:
  ca: "{{ __backup_etcd_pki }}/ca.crt"
  cert: "{{ __backup_etcd_pki }}/{{ __backup_etcd_name }}.crt"
  key: "{{ __backup_etcd_pki }}/{{ __backup_etcd_name }}.key"

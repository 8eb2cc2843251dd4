---
__backup_cluster: "{{ quorum_plan.kubespray.cluster_name | default(quorum_plan.backup_name) | default(kube_cluster_name, true) }}"
__backup_etcd_ca: /etc/etcd/pki/ca
__backup_archived_paths: "{{ ansible_play_hosts | map('extract', hostvars, ['__backup_ca_archive', 'paths']) | flatten }}"

# Backups are uploaded from the control planes, which have the PKI. With external etcd, they need a timer only for uploads.
__backup_etcd_hosts: "{{ quorum_plan.etcd.members | default([]) | map(attribute='host') }}"
__backup_is_member: "{{ __backup_etcd_hosts | length == 0 or inventory_hostname in __backup_etcd_hosts }}"
__backup_uploads: >-
  {{ kube_etcd_snapshot_schedule | length > 0 and inventory_hostname not in __backup_etcd_hosts and quorum_backup_repository | length > 0 }}
__backup_has_timer: "{{ __backup_uploads or (kube_etcd_snapshot_schedule | length > 0 and __backup_is_member) }}"
__backup_etcd_archives: >-
  {{ __backup_etcd_files.results | default([]) | selectattr('paths', 'defined')
     | selectattr('paths', 'contains', __backup_etcd_ca ~ '.key') | map(attribute='sealed') }}

# A control plane that is down, or that --limit excludes, has an empty export.
__backup_other_servers: >-
  {{ quorum_plan.restart_order | reject('eq', inventory_hostname) if quorum_plan.file_sources | default([]) else [] }}
__backup_exports: >-
  {{ dict.fromkeys(__backup_other_servers, '')
     | combine(__control_plane_exports.results | items2dict(key_name='__control_plane_source', value_name='export'))
     if __backup_other_servers else {} }}

__backup_binaries: /usr/local/lib/quorum-etcd-recovery

# kubespray's etcdutl is never replaced. Before 3.6 it cannot verify a snapshot, so a newer one is installed elsewhere.
__backup_kubespray_etcdutl: "{{ __backup_kubespray_tools.installed.etcdutl | default('') }}"
__backup_etcdutl_is_old: "{{ __backup_kubespray_etcdutl != '' and __backup_kubespray_etcdutl is version('3.6', '<') }}"
__backup_etcdutl_directory: "{{ '/usr/local/lib/quorum-etcdutl' if __backup_etcdutl_is_old else '/usr/local/bin' }}"
__backup_etcdutl_version: "{{ __quorum_etcd_version or quorum_plan.kubespray.etcdutl_version | default('') }}"
__backup_location: "{{ backup_fetch_directory or inventory_hostname ~ ':' ~ kube_backup_directory }}/{{ __backup_result.path | basename }}"

---
# The restore works in its own subdirectory, which can be deleted afterwards without touching the backups.
__restore_work_directory: "{{ kube_backup_directory }}/.quorum-restore"
__restore_file: >-
  {{ __restore_work_directory }}/{{ 'download.tar' if kube_restore_from_repository else (kube_restore_backup or '') | basename }}
__restore_passphrase: >-
  {{ (quorum_backup_repository | from_json).password if kube_restore_from_repository else __quorum_backup_passphrase }}
__restore_has_backup: "{{ kube_restore_backup is truthy or kube_restore_from_repository is truthy }}"
__restore_missing: >-
  {{ [kube_restore_backup, '' if __restore_is_on_hosts else kube_restore_snapshot] | select
     | map('expanduser') | reject('ansible.builtin.file') }}

# If no file is named, namespaces come from a snapshot, and a rehearsal takes the newest copy outside the cluster, if any.
__restore_namespaces: >-
  {{ [] if 'rehearse' in ansible_run_tags else (kube_restore_namespaces or '').split(',') | map('trim') | select | unique }}
__restore_is_unnamed: "{{ __opens_backup | default(false) and not __restore_has_backup and kube_restore_snapshot is falsy }}"
__restore_takes_copy: "{{ __restore_is_unnamed and not __restore_namespaces }}"
__restore_backup_id: "{{ 'latest' if __restore_takes_copy and quorum_backup_repository else kube_restore_from_repository or '' }}"
__restore_backup: >-
  {{ query('ansible.builtin.fileglob', __restore_fetched_backups) | sort | last | default('')
     if __restore_takes_copy and not __restore_backup_id else kube_restore_backup or '' }}
__restore_fetched_backups: "{{ __restore_fetch_directory | expanduser | realpath }}/{{ kube_cluster_name }}-????????T??????Z.tar"
__restore_fetch_directory: "{{ kube_backup_fetch_directory | default(inventory_dir ~ '/backups') }}"

# kube_restore_snapshot is a file on the controller. Otherwise it selects one of those that snapshots.yml finds on the hosts.
__restore_is_on_hosts: >-
  {{ not (__restore_backup or __restore_backup_id) if __restore_is_unnamed
     else (kube_restore_snapshot == 'latest' or (kube_restore_snapshot or '').endswith('.snapshot.tar'))
     and kube_restore_snapshot | expanduser is not ansible.builtin.file }}
__restore_found: "{{ ansible_play_hosts | map('extract', hostvars, '__restore_on_host') }}"
__restore_snapshots: "{{ __restore_found | map(attribute='snapshots') | flatten | sort(attribute='created') }}"
__restore_selected: >-
  {{ (__restore_origin if __restore_origin_times else __restore_with_namespaces)[-1:] if __restore_is_unnamed
     else __restore_snapshots[-1:] if kube_restore_snapshot == 'latest'
     else (__restore_snapshots | selectattr('name', 'eq', kube_restore_snapshot | basename) | list)[:1] if kube_restore_snapshot
     else __restore_snapshots }}
__restore_with_namespaces: "{{ __restore_snapshots | selectattr('namespaces', 'superset', __restore_namespaces) }}"
# A snapshot that was taken during an unfinished restore of the namespace yields to the one that it was restored from.
__restore_origin_times: "{{ __restore_with_namespaces[-1].namespaces.values() | select if __restore_with_namespaces else [] }}"
__restore_origin: "{{ __restore_snapshots | selectattr('created', 'in', __restore_origin_times) }}"
__restore_snapshot_source: >-
  {{ __restore_transit.path ~ '/' ~ __restore_selected[0].name if __restore_is_on_hosts else (kube_restore_snapshot or '') }}
__restore_snapshot_file: "{{ __restore_work_directory ~ '/' ~ (__restore_snapshot_source | basename) if kube_restore_snapshot else '' }}"
# Without a backup, the control planes that serve the restored data need their keys. The others join afterwards.
__restore_servers: "{{ __restore_plan.phases.start | default([inventory_hostname]) }}"
__restore_keys_since: "{{ __restore_servers | map('extract', hostvars, ['__restore_on_host', 'keys_since']) }}"
__restore_hosts_have_keys: >-
  {{ __restore_keys_since | length > 0 and '' not in __restore_keys_since
     and (__restore_plan.phases.external | default([]) | length == 0 or __restore_external_ca_keys is any) }}
__restore_external_ca_keys: "{{ __restore_plan.phases.external | map('extract', hostvars, ['__restore_on_host', 'has_etcd_ca_key']) }}"

__restore_unpack_directory: "{{ __restore_work_directory }}/opened"
__restore_ca_keys: "{{ ansible_play_hosts_all | map('extract', hostvars, '__restore_ca_key') }}"
__restore_ca_is_lost: "{{ __restore_ca_keys | map(attribute='stat.exists') | select | length == 0 }}"
# All hosts use the first host's value, because all members must start with the same revision.
__restore_revision_bump: "{{ hostvars[ansible_play_hosts_all | first].__restore_unpacked_backup.bump_revision }}"
# A new cluster token prevents members with pre-restore data from joining.
__restore_token: "{{ kube_cluster_name }}-{{ __restore_unpacked_backup.manifest.created }}-restored-{{ __restore_revision_bump }}"
# A snapshot was verified against the backup's generated encryption key. If the host has another one, the data is older.
__restore_data_may_be_newer: >-
  {{ kube_restore_keep_etcd | bool or (kube_restore_snapshot is truthy and 'encryption-key' not in __restore_keys.rotated | default([])) }}
# The module reports a file that tar cannot read as corrupt.
__restore_encrypted_part: "{{ lookup('ansible.builtin.pipe', __restore_extract, errors='ignore') or 'unreadable' }}"
__restore_extract: "tar -xOf {{ (kube_restore_backup or '') | expanduser | realpath | quote }} secrets.sealed"
__restore_signer_keys: "{{ hostvars[restore_signer].__restore_keys }}"
# kubeadm_info reports this file as the fact `restoring`.
__restore_marker: /var/lib/quorum/restore-unfinished
__restore_unregistered: "{{ __restore_plan.reconnecting | reject('in', __restore_reconciled.registered) }}"
__restore_in_trial: "{{ not quorum_plan.upgrade.trial.committed | default(true) }}"

---
# The restore works in its own subdirectory, which can be deleted afterwards without touching the backups.
__restore_work_directory: "{{ restore_directory }}/.quorum-restore"
__restore_file: "{{ __restore_work_directory }}/{{ 'download.tar' if restore_from_repository else restore_backup | basename }}"
__restore_passphrase: "{{ (quorum_backup_repository | from_json).password if restore_from_repository else restore_passphrase }}"
__restore_snapshot_file: "{{ __restore_work_directory ~ '/' ~ (restore_snapshot | basename) if restore_snapshot else '' }}"
__restore_missing: "{{ [restore_backup, restore_snapshot] | select | map('expanduser') | reject('ansible.builtin.file') }}"
__restore_unpack_directory: "{{ __restore_work_directory }}/opened"
__restore_ca_keys: "{{ ansible_play_hosts_all | map('extract', hostvars, '__restore_ca_key') }}"
__restore_ca_is_lost: "{{ __restore_ca_keys | map(attribute='stat.exists') | select | length == 0 }}"
# All hosts use the first host's value, because all members must start with the same revision.
__restore_revision_bump: "{{ hostvars[ansible_play_hosts_all | first].__restore_unpacked_backup.bump_revision }}"
# A new cluster token prevents members with pre-restore data from joining.
__restore_token: "{{ restore_cluster }}-{{ __restore_unpacked_backup.manifest.created }}-restored-{{ __restore_revision_bump }}"
# A snapshot was verified against the backup's generated encryption key. If the host has another one, the data is older.
__restore_data_may_be_newer: >-
  {{ restore_keep_etcd | bool or (restore_snapshot | length > 0 and 'encryption-key' not in __restore_keys.rotated | default([])) }}
# The module reports a file that tar cannot read as corrupt.
__restore_encrypted_part: "{{ lookup('ansible.builtin.pipe', __restore_extract, errors='ignore') or 'unreadable' }}"
__restore_extract: "tar -xOf {{ restore_backup | expanduser | realpath | quote }} secrets.sealed"
__restore_signer_keys: "{{ hostvars[restore_signer].__restore_keys }}"
# kubeadm_info reports this file as the fact `restoring`.
__restore_marker: /var/lib/quorum/restore-unfinished
__restore_unregistered: "{{ __restore_plan.reconnecting | reject('in', __restore_reconciled.registered) }}"
__restore_in_trial: "{{ not quorum_plan.upgrade.trial.committed | default(true) }}"

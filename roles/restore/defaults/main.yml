---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
restore_backup: "{{ kube_restore_backup | default('', true) }}"
restore_from_repository: "{{ quorum_settings.kube_restore_from_repository }}"
restore_snapshot: "{{ kube_restore_snapshot | default('', true) }}"
restore_keep_etcd: "{{ kube_restore_keep_etcd }}"
restore_can_keep_etcd: false
restore_confirm: "{{ kube_confirm_restore | default('', true) }}"
restore_cluster: "{{ kube_cluster_name }}"
restore_passphrase: "{{ kube_backup_passphrase | default(lookup('ansible.builtin.env', 'KUBE_BACKUP_PASSPHRASE'), true) }}"
restore_directory: "{{ kube_backup_directory }}"
restore_ca_cert_hash: ""
restore_related_ca_hashes: "{{ quorum_plan.related_ca_hashes | default([]) }}"
restore_signer: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
# Control planes and etcd hosts that are unreachable or excluded by --limit.
restore_silent_hosts: []
restore_secrets: []
restore_members: []
restore_name: "{{ inventory_hostname }}"
restore_data_directory: /var/lib/etcd
restore_owner: root
restore_etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
restore_etcd_archive_url: "{{ kube_etcd_archive_url }}"
restore_etcd_archive_checksum: "{{ kube_etcd_archive_checksum | default('', true) }}"
restore_network_plugin: "{{ kube_network_plugin }}"
restore_timeout: 600

---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
backup_cluster: "{{ quorum_plan.kubespray.cluster_name | default(quorum_plan.backup_name) | default(kube_cluster_name, true) }}"
backup_directory: "{{ kube_backup_directory }}"
backup_keep: "{{ kube_backup_keep }}"
backup_passphrase: "{{ kube_backup_passphrase | default(lookup('ansible.builtin.env', 'KUBE_BACKUP_PASSPHRASE'), true) }}"
backup_fetch_directory: "{{ kube_backup_fetch_directory | default(inventory_dir ~ '/backups') }}"
# Encrypted CA archives from the external etcd hosts, by host name.
backup_more_secrets: {}
backup_schedule: "{{ kube_etcd_snapshot_schedule }}"
backup_snapshot_keep: "{{ kube_etcd_snapshot_keep }}"
backup_external_etcd: "{{ quorum_plan.etcd.external | default(false) }}"
backup_etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
backup_etcd_archive_url: "{{ kube_etcd_archive_url }}"
backup_etcd_archive_checksum: "{{ kube_etcd_archive_checksum | default('', true) }}"

---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
backup_fetch_directory: "{{ kube_backup_fetch_directory | default(inventory_dir ~ '/backups') }}"
# Encrypted CA archives from the external etcd hosts, by host name.
backup_more_secrets: {}
backup_external_etcd: "{{ quorum_plan.etcd.external | default(false) }}"

---
remove_node_hosts: "{{ kube_remove_hosts | default('', true) }}"
remove_node_cluster_name: "{{ kube_cluster_name }}"
remove_node_nodes: []
# The healthy control planes that remain. API calls are delegated to the first one.
remove_node_speakers: []
remove_node_load_balancers: []
remove_node_local_etcd: true
remove_node_empty_dir: "{{ kube_drain_empty_dir }}"
remove_node_unmanaged: "{{ kube_drain_unmanaged }}"
remove_node_allow_downtime: "{{ quorum_settings.kube_allow_workload_downtime }}"
remove_node_drain_timeout: "{{ kube_drain_timeout }}"
remove_node_keep_snapshots: "{{ quorum_settings.kube_reset_keep_snapshots }}"
remove_node_snapshot_directory: "{{ kube_backup_directory }}"
remove_node_timeout: 300

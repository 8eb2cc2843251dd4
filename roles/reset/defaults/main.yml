---
reset_cluster_name: "{{ kube_cluster_name }}"
reset_confirm: "{{ kube_confirm_reset | default('', true) }}"
reset_node: true
reset_leave_cluster: true
reset_load_balancer: true
reset_vip: "{{ kube_api_vip | default('', true) }}"
reset_packages: "{{ kube_reset_packages }}"
reset_keep_snapshots: "{{ quorum_settings.kube_reset_keep_snapshots }}"
reset_snapshot_directory: "{{ kube_backup_directory }}"
reset_etcd: false
reset_etcd_member: false
reset_kubeconfig: "{{ not reset_leave_cluster | bool }}"
reset_kubeconfig_path: "{{ kube_kubeconfig_path | default(inventory_dir ~ '/' ~ reset_cluster_name ~ '.kubeconfig') }}"
reset_timeout: 300

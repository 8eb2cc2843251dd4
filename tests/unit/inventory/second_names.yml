# Each setting, and the removed role variables that it replaces.
---
kube_addon_images: [addons_images]
kube_addons: [addons_names]
kube_addons_mirror: [addons_mirror]
kube_allow_pod_security_violations: [security_pod_allow_violations]
kube_allow_workload_downtime:
  - maintenance_allow_downtime
  - patch_allow_downtime
  - remove_node_allow_downtime
  - rotate_allow_downtime
  - upgrade_allow_downtime
kube_api_port: [control_plane_api_port]
kube_api_vip: [reset_vip]
kube_api_vip_router_id: [load_balancer_vip_router_id]
kube_apiserver_extra_args: [control_plane_apiserver_extra_args]
kube_backup_directory:
  - backup_directory
  - check_backup_directory
  - remove_node_snapshot_directory
  - reset_snapshot_directory
  - restore_directory
kube_backup_keep: [backup_keep]
kube_backup_passphrase: [backup_passphrase, restore_passphrase]
kube_bundle: [bundle_path]
kube_calico_ip_autodetection: [network_calico_ip_autodetection]
kube_calico_manifest_checksum: [network_calico_manifest_checksum]
kube_calico_manifest_url: [network_calico_manifest_url]
kube_calico_version: [network_calico_version]
kube_calico_vxlan: [network_calico_vxlan]
kube_certificate_authorities: [control_plane_certificate_authorities]
kube_check_accept: [check_accept]
kube_check_json: [check_json]
kube_check_metrics: [check_metrics]
kube_check_page: [check_page]
kube_check_service: [check_service]
kube_check_strict: [check_strict]
kube_check_timeout: [check_timeout]
kube_cilium_chart_checksum: [network_cilium_chart_checksum]
kube_cilium_chart_url: [network_cilium_chart_url]
kube_cilium_hubble: [network_cilium_hubble]
kube_cilium_values: [network_cilium_values]
kube_cilium_version: [network_cilium_version]
kube_cluster_configuration: [control_plane_cluster_configuration]
kube_cluster_name:
  - backup_cluster
  - check_cluster
  - control_plane_cluster_name
  - handover_cluster_name
  - kubeconfig_cluster_name
  - remove_node_cluster_name
  - reset_cluster_name
  - restore_cluster
  - rotate_cluster_name
  - upgrade_cluster
kube_confirm_powered_off: [maintenance_powered_off]
kube_confirm_restore: [restore_confirm]
kube_confirm_rotate: [rotate_confirm]
kube_containerd_config: [container_runtime_config]
kube_containerd_key_fingerprint: [kube_packages_containerd_key_fingerprint]
kube_containerd_key_url: [kube_packages_containerd_key_url]
kube_containerd_repository: [kube_packages_containerd_repository]
kube_containerd_version: [adopt_containerd_version, patch_containerd_version]
kube_control_plane_files: [control_plane_managed_files]
kube_controller_manager_extra_args: [control_plane_controller_manager_extra_args]
kube_dns_disruption_budget: [cluster_dns_budget]
kube_dns_domain: [cluster_dns_service_domain, control_plane_dns_domain, network_dns_domain]
kube_downloads_directory: [preflight_downloads_directory]
kube_drain_empty_dir: [maintenance_empty_dir, patch_empty_dir, remove_node_empty_dir, rotate_empty_dir, upgrade_empty_dir]
kube_drain_policy: [upgrade_drain_policy]
kube_drain_timeout: [maintenance_timeout, patch_drain_timeout, remove_node_drain_timeout, rotate_pod_timeout, upgrade_drain_timeout]
kube_drain_unmanaged: [maintenance_unmanaged, patch_unmanaged, remove_node_unmanaged, upgrade_unmanaged]
kube_etcd_archive_checksum:
  - addons_etcd_archive_checksum
  - backup_etcd_archive_checksum
  - etcd_archive_checksum
  - restore_etcd_archive_checksum
  - upgrade_etcd_archive_checksum
kube_etcd_archive_url:
  - addons_etcd_archive_url
  - backup_etcd_archive_url
  - etcd_archive_url
  - restore_etcd_archive_url
  - upgrade_etcd_archive_url
kube_etcd_compaction_retention: [etcd_compaction_retention]
kube_etcd_config: [etcd_config]
kube_etcd_data_directory: [etcd_data_directory]
kube_etcd_quota_mib: [etcd_quota_mib]
kube_etcd_snapshot_keep: [backup_snapshot_keep, upgrade_snapshot_keep]
kube_etcd_snapshot_schedule: [backup_schedule]
kube_etcd_version: [addons_etcd_version, backup_etcd_version, restore_etcd_version, upgrade_etcd_version]
kube_flannel_cni_plugin_image: [network_flannel_cni_plugin_image]
kube_flannel_image: [network_flannel_image]
kube_flannel_interface: [network_flannel_interface]
kube_flannel_version: [network_flannel_version]
kube_helm_archive_checksum: [addons_helm_archive_checksum, network_helm_archive_checksum]
kube_helm_archive_url: [addons_helm_archive_url, network_helm_archive_url]
kube_helm_version: [addons_helm_version, network_helm_version]
kube_hooks: [hooks_files]
kube_ignore_preflight_errors:
  - control_plane_ignore_preflight_errors
  - upgrade_ignore_preflight_errors
  - worker_ignore_preflight_errors
kube_image_repository: [adopt_image_repository, control_plane_image_repository]
kube_kompose_checksum: [addons_kompose_checksum]
kube_kompose_url: [addons_kompose_url]
kube_kompose_version: [addons_kompose_version]
kube_kubeconfig_endpoint: [kubeconfig_user_endpoint]
kube_kubeconfig_path: [handover_kubeconfig_path, reset_kubeconfig_path, rotate_kubeconfig_path]
kube_kubelet_config: [control_plane_kubelet_config]
kube_kubelet_extra_args: [adopt_kubelet_extra_args, control_plane_kubelet_extra_args, worker_kubelet_extra_args]
kube_kustomize_archive_checksum: [addons_kustomize_archive_checksum]
kube_kustomize_archive_url: [addons_kustomize_archive_url]
kube_kustomize_version: [addons_kustomize_version]
kube_leader_election: [control_plane_leader_election]
kube_load_balancer_addresses: [addons_load_balancer_addresses]
kube_load_balancer_port: [preflight_load_balancer_port]
kube_local_load_balancer_port: [preflight_local_load_balancer_port]
kube_maintenance_hosts: [maintenance_hosts]
kube_manifests: [manifests_files]
kube_metrics: [etcd_expose_metrics]
kube_network_manifests: [network_manifests]
kube_network_mtu: [network_mtu]
kube_network_plugin: [handover_network_plugin, network_plugin, restore_network_plugin]
kube_network_policies: [network_policies]
kube_network_policies_image: [network_policies_image]
kube_network_port: [network_tunnel_port]
kube_node_cidr_mask: [control_plane_node_cidr_mask]
kube_node_cidr_mask_ipv6: [control_plane_node_cidr_mask_ipv6]
kube_overwrite_manual_changes:
  - cluster_dns_overwrite
  - control_plane_overwrite_manual_changes
  - manifests_overwrite
  - network_overwrite_manual_changes
kube_package_key_fingerprint: [kube_packages_key_fingerprint]
kube_package_key_url: [kube_packages_key_url]
kube_package_repository: [kube_packages_repository]
kube_pod_subnet: [control_plane_pod_subnet, network_pod_subnet, node_pod_subnet]
kube_proxy_config: [control_plane_proxy_config]
kube_proxy_mode: [control_plane_proxy_mode, node_proxy_mode]
kube_reboot: [patch_reboot]
kube_reboot_timeout: [patch_reboot_timeout]
kube_registries: [container_runtime_registries]
kube_registry_mirrors: [container_runtime_mirrors]
kube_remove_hosts: [remove_node_hosts]
kube_renew_days: [renew_certs_days]
kube_reset_keep_snapshots: [remove_node_keep_snapshots]
kube_restore_backup: [restore_backup]
kube_restore_from_repository: [restore_from_repository]
kube_restore_keep_etcd: [restore_keep_etcd]
kube_restore_snapshot: [restore_snapshot]
kube_rotate: [rotate_keys]
kube_rotate_abandon: [rotate_abandon]
kube_rotate_jwks_pause: [rotate_jwks_pause]
kube_rotate_restart_workloads: [rotate_restart_workloads]
kube_scheduler_extra_args: [control_plane_scheduler_extra_args]
kube_service_subnet: [control_plane_service_subnet, network_service_subnet]
kube_support_bundle: [check_support_bundle]
kube_swap_off: [node_swap_off]
kube_timeouts: [control_plane_timeouts, upgrade_timeouts, worker_timeouts]
kube_tools: [addons_tools]
kube_trusted_cas: [host_trusted_cas]
kube_upgrade_batch: [upgrade_batch]
kube_upgrade_snapshot: [upgrade_snapshot]
kube_user: [kubeconfig_user_name]
kube_user_lifetime: [kubeconfig_user_lifetime]
kube_user_namespace: [kubeconfig_user_namespace]
kube_user_revoke: [kubeconfig_user_revoke]
kube_user_role: [kubeconfig_user_role]
kube_version: [check_version, control_plane_version, handover_version, network_kubernetes_version, upgrade_version, worker_version]

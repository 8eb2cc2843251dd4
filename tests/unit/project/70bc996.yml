# yamllint disable-file
# What commit 70bc996 promised to its users; written by tests/unit/project/interface.py.
---
make: [bench, bench-upgrade, bench-validator, clean, docs, help, lab, lab-down, lint, sanity, test, test-resume-all, test-unit,
  test-vm, venv]
make test-molecule-: [check_mode, control_plane_recovery, debian13, default, etcd_recovery, external_etcd, life, local_load_balancer,
  reset, resume, single_node, vagrant_ha, vagrant_pair, vagrant_single]
lab:
  up: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name, --kubernetes, 1.36.3, 1.37.1,
    --os, debian12, debian13, mixed]
  down: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name]
  inventory: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name]
  kubectl: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name]
  exec: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name, node]
  node: [--topology, external-etcd, five-etcd, ha, life, local-lb, pair, single, small, --name, stop, kill, start, restart,
    replace, node]
  mirror: [--kubernetes, 1.36.3, 1.37.1]
  controller: []
  status: []
playbooks:
  backup.yml: []
  cluster.yml: []
  maintenance.yml: [always, begin, end, never]
  remove_node.yml: []
  renew_certs.yml: []
  reset.yml: []
  restore.yml: []
  upgrade.yml: [plan]
variables: {kube_version: str, kube_cluster_name: str, kube_dns_domain: str, kube_pod_subnet: str, kube_service_subnet: str,
  kube_node_cidr_mask: int, kube_node_cidr_mask_ipv6: int, kube_api_port: int, kube_load_balancer_port: int, kube_local_load_balancer_port: int,
  kube_api_vip: str, kube_api_vip_router_id: int, kube_api_endpoint: str, kube_cert_extra_sans: list, kube_proxy_mode: str,
  kube_network_plugin: str, kube_network_manifests: list, kube_network_mtu: int, kube_flannel_version: str, kube_flannel_image: str,
  kube_flannel_cni_plugin_image: str, kube_flannel_interface: str, kube_image_repository: str, kube_sandbox_image: str,
  kube_apiserver_extra_args: args, kube_controller_manager_extra_args: args, kube_scheduler_extra_args: args, kube_kubelet_config: dict,
  kube_proxy_config: dict, kube_cluster_configuration: dict, kube_timeouts: dict, kube_leader_election: dict, kube_kubeconfig_path: str,
  kube_confirm_reset: str, kube_reset_packages: bool, kube_etcd_version: str, kube_etcd_archive_url: str, kube_etcd_archive_checksum: str,
  kube_etcd_data_directory: str, kube_etcd_quota_mib: int, kube_etcd_compaction_retention: str, kube_etcd_config: dict,
  kube_etcd_snapshot_schedule: str, kube_etcd_snapshot_keep: int, kube_drain_timeout: int, kube_drain_empty_dir: bool, kube_drain_unmanaged: bool,
  kube_drain_policy: str, kube_upgrade_batch: str, kube_upgrade_snapshot: bool, kube_maintenance_hosts: str, kube_remove_hosts: str,
  kube_renew_days: int, kube_backup_directory: str, kube_backup_keep: int, kube_backup_passphrase: str, kube_backup_fetch_directory: str,
  kube_restore_backup: str, kube_restore_snapshot: str, kube_restore_keep_etcd: bool, kube_confirm_restore: str, kube_own_variables: list,
  kube_own_groups: list, kube_api_vip_interface: str, kube_registry_mirrors: dict, kube_package_repository: str, kube_package_key_url: str,
  kube_package_key_fingerprint: str, kube_containerd_version: str, kube_containerd_repository: dict, kube_containerd_key_url: str,
  kube_containerd_key_fingerprint: str, kube_containerd_config: dict, kube_swap_off: bool, kube_kubelet_extra_args: args,
  kube_ignore_preflight_errors: list, kube_node_ip: str, kube_node_name: str, kube_node_labels: dict, kube_node_taints: taints,
  kube_allow_many_control_planes: bool, kube_allow_resolver_in_ranges: bool, kube_allow_interfaces_in_ranges: bool, kube_allow_single_endpoint: bool,
  kube_allow_vip_outside_subnet: bool, kube_allow_untested_version: bool, kube_allow_untested_containerd: bool, kube_allow_untested_os: bool,
  kube_allow_time_difference: bool, kube_allow_ports_in_use: bool, kube_allow_small_disk: bool, kube_allow_not_ready: bool}
codes: [E0101, E0103, E0110, E0111, E0112, E0113, E0116, E0117, E0201, E0202, E0203, E0204, E0206, E0207, E0208, E0209,
  E0210, E0211, E0212, E0213, E0214, E0215, E0301, E0302, E0303, E0304, E0306, E0307, E0308, E0309, E0310, E0311, E0312,
  E0313, E0314, E0315, E0316, E0401, E0402, E0403, E0404, E0405, E0406, E0407, E0408, E0409, E0410, E0411, E0412, E0413,
  E0415, E0416, E0502, E0503, E0504, E0505, E0507, E0508, E0510, E0511, E0512, E0513, E0515, E0601, E0603, E0604, E0605,
  E0607, E0610, E0612, E0613, E0708, E0709, E0710, E0712, E0801, E0803, E0804, E0805, E0806, E0808, E0809, E0810, E0811,
  E0812, E0813, E0814, E0815, E0816, E0817, E0818, E0820, E0821, E0825, E0826, E0827, E0828, E0830, E0831, E0832, E0833,
  E0834, E0901, E0902, E0903, E0904, E0905, E0906, E0907, E0909, E0910, E0911, E0912, E0913, E0999, E1007, E1008, E1010,
  E1012, E1013, E1014, E1020, E1021, E1022, E1023, E1024, E1026, E1028, E1029, E1030, W0102, W0104, W0216, W0217, W0317,
  W0414, W0417, W0506, W0509, W0514, W0602, W0611, W0707, W0711, W0802, W0807, W0819, W0823, W0829, W0908, W1011, W1025,
  W1027]
conditions: []
roles:
  backup:
    main: {backup_cluster: str, backup_directory: str, backup_keep: int, backup_passphrase: str, backup_fetch_directory: str,
      backup_more_secrets: dict, backup_schedule: str, backup_snapshot_keep: int, backup_external_etcd: bool, backup_etcd_version: str,
      backup_etcd_archive_url: str, backup_etcd_archive_checksum: str}
  container_runtime:
    main: {container_runtime_sandbox_image: str, container_runtime_images: list, container_runtime_pull_parallel: int, container_runtime_socket: str,
      container_runtime_mirrors: dict, container_runtime_config: dict}
  control_plane:
    main: {control_plane_action: str init join_control_plane, control_plane_node_name: str, control_plane_node_ip: str,
      control_plane_node_ips: list, control_plane_schedulable: bool, control_plane_clean: bool, control_plane_forget_member: bool,
      control_plane_join_as: str control_plane worker, control_plane_join_file: path, control_plane_first: str, control_plane_endpoint: str,
      control_plane_sans: list, control_plane_documents: list, control_plane_load_balancers: list, control_plane_etcd_endpoints: list,
      control_plane_version: str, control_plane_cluster_name: str, control_plane_api_port: int, control_plane_image_repository: str,
      control_plane_pod_subnet: str, control_plane_service_subnet: str, control_plane_node_cidr_mask: int, control_plane_node_cidr_mask_ipv6: int,
      control_plane_dns_domain: str, control_plane_proxy_mode: str iptables nftables ipvs, control_plane_apiserver_extra_args: list,
      control_plane_controller_manager_extra_args: list, control_plane_scheduler_extra_args: list, control_plane_leader_election: dict,
      control_plane_kubelet_extra_args: list, control_plane_kubelet_config: dict, control_plane_proxy_config: dict, control_plane_cluster_configuration: dict,
      control_plane_ignore_preflight_errors: list, control_plane_timeouts: dict, control_plane_timeout: int, control_plane_gate_timeout: int}
    leave: {control_plane_node_name: str, control_plane_load_balancers: list, control_plane_local_etcd: bool, control_plane_return_timeout: int,
      control_plane_gate_timeout: int}
    come_back: {control_plane_node_name: str, control_plane_load_balancers: list, control_plane_return_timeout: int}
  etcd:
    main: {etcd_is_member: bool, etcd_start: bool, etcd_leave_cluster: bool, etcd_name: str, etcd_members: list, etcd_hosts: list,
      etcd_token: str, etcd_version: str, etcd_archive_url: str, etcd_archive_checksum: str, etcd_data_directory: str, etcd_quota_mib: int,
      etcd_compaction_retention: str, etcd_config: dict, etcd_certificate_days: int, etcd_renew_days: int, etcd_only_nodes: list,
      etcd_timeout: int}
  handover:
    main: {handover_nodes: list, handover_endpoint: str, handover_admin_endpoint: str, handover_admin_host: str, handover_timeout: int,
      handover_version: str, handover_network_plugin: str flannel manifests none, handover_cluster_name: str, handover_kubeconfig_path: path}
  kube_packages:
    main: {kube_packages_node: bool, kube_packages_more: list, kube_packages_only: list, kube_packages_fetch: bool, kube_packages_os: dict,
      kube_packages_lock_timeout: int, kube_packages_version: str, kube_packages_repository: str, kube_packages_key_url: str,
      kube_packages_key_fingerprint: str, kube_packages_containerd_version: str, kube_packages_containerd_repository: dict,
      kube_packages_containerd_key_url: str, kube_packages_containerd_key_fingerprint: str}
    removable: {kube_packages_node: bool, kube_packages_unwanted: list, kube_packages_lock_timeout: int}
    absent: {kube_packages_node: bool, kube_packages_unwanted: list, kube_packages_lock_timeout: int}
  load_balancer:
    main: {load_balancer_backends: list, load_balancer_bind_addresses: list, load_balancer_port: int, load_balancer_stats_port: int,
      load_balancer_vip: str, load_balancer_vip_prefix: int, load_balancer_vip_interface: str, load_balancer_vip_router_id: int,
      load_balancer_priority: int, load_balancer_address: str, load_balancer_peers: list}
    balance: {}
  maintenance:
    main: {maintenance_node_name: str, maintenance_speaker: str, maintenance_hosts: raw, maintenance_nodes: list, maintenance_control_planes: list,
      maintenance_local_etcd: bool, maintenance_empty_dir: bool, maintenance_unmanaged: bool, maintenance_timeout: int}
    check: {maintenance_node_name: str, maintenance_speaker: str, maintenance_hosts: raw, maintenance_nodes: list, maintenance_control_planes: list,
      maintenance_local_etcd: bool, maintenance_empty_dir: bool, maintenance_unmanaged: bool, maintenance_timeout: int}
    end: {maintenance_node_name: str, maintenance_speaker: str, maintenance_hosts: raw, maintenance_nodes: list, maintenance_control_planes: list,
      maintenance_local_etcd: bool, maintenance_empty_dir: bool, maintenance_unmanaged: bool, maintenance_timeout: int}
  network:
    main: {network_plugin: str flannel manifests none, network_manifests: list, network_pod_subnet: str, network_mtu: int,
      network_flannel_version: str, network_flannel_image: str, network_flannel_cni_plugin_image: str, network_flannel_interface: str}
  node:
    main: {node_kernel_modules: list, node_sysctls: dict, node_pod_subnet: str, node_proxy_mode: str iptables nftables ipvs,
      node_swap_off: bool}
  preflight:
    main: {preflight_purpose: str build upgrade maintain, preflight_node_name: str, preflight_node_ip: str, preflight_api_port: int,
      preflight_load_balancer_port: int, preflight_local_load_balancer_port: int, preflight_endpoint: str, preflight_paths: list,
      preflight_control_planes: list}
    lock: {preflight_control_planes: list}
  remove_node:
    main: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
    check: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
    plan: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
    sort: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
    speaker: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
    report: {remove_node_hosts: raw, remove_node_cluster_name: str, remove_node_nodes: list, remove_node_control_planes: list,
      remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool, remove_node_empty_dir: bool,
      remove_node_unmanaged: bool, remove_node_drain_timeout: int, remove_node_timeout: int}
  renew_certs:
    main: {renew_certs_node_name: str, renew_certs_load_balancers: list, renew_certs_local_etcd: bool, renew_certs_days: int,
      renew_certs_timeout: int}
    report: {renew_certs_node_name: str, renew_certs_load_balancers: list, renew_certs_local_etcd: bool, renew_certs_days: int,
      renew_certs_timeout: int}
  reset:
    main: {reset_cluster_name: str, reset_confirm: str, reset_node: bool, reset_leave_cluster: bool, reset_load_balancer: bool,
      reset_vip: str, reset_packages: bool, reset_etcd: bool, reset_etcd_member: bool, reset_kubeconfig: bool, reset_kubeconfig_path: path,
      reset_timeout: int}
  restore:
    main: {restore_backup: str, restore_snapshot: str, restore_keep_etcd: bool, restore_can_keep_etcd: bool, restore_confirm: str,
      restore_cluster: str, restore_passphrase: str, restore_directory: str, restore_ca_cert_hash: str, restore_silent_hosts: list,
      restore_secrets: list, restore_members: list, restore_name: str, restore_data_directory: str, restore_owner: str,
      restore_etcd_version: str, restore_etcd_archive_url: str, restore_etcd_archive_checksum: str, restore_timeout: int}
  upgrade:
    main: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
    plan: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
    control_plane: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
    fetch: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
    snapshot: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
    group: {upgrade_node_name: str, upgrade_speaker: str, upgrade_hosts: dict, upgrade_images: list, upgrade_sandbox_image: str,
      upgrade_load_balancers: list, upgrade_local_etcd: bool, upgrade_cluster: str, upgrade_version: str, upgrade_os: dict,
      upgrade_drain_policy: str stop continue, upgrade_drain_timeout: int, upgrade_empty_dir: bool, upgrade_unmanaged: bool,
      upgrade_ignore_preflight_errors: list, upgrade_timeouts: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot: bool,
      upgrade_snapshot_directory: path, upgrade_snapshot_keep: int, upgrade_etcd_version: str, upgrade_etcd_archive_url: str,
      upgrade_etcd_archive_checksum: str}
  worker:
    main: {worker_node_name: str, worker_node_ip: str, worker_node_ips: list, worker_clean: bool, worker_first_control_plane: str,
      worker_endpoint: str, worker_documents: list, worker_version: str, worker_kubelet_extra_args: list, worker_ignore_preflight_errors: list,
      worker_timeouts: dict, worker_timeout: int}
modules:
  apt_packages:
    options: {repositories: list, packages: list, fetch: list, hold: list, absent: list, absent_repositories: list, lock_timeout: int}
    returns: [changes, versions]
  cluster_backup:
    options: {cluster: str required, directory: path, keep: int, passphrase: str required, more_secrets: dict, etcdutl: path,
      api_server_manifest: path, ca_cert: path, client_cert: path, client_key: path, request_timeout: float, control_planes: list,
      endpoints: list}
    returns: [manifest, path, removed]
  cluster_plan:
    options: {purpose: str build upgrade maintain}
    returns: [allowed, findings, plan]
  cluster_restore:
    options: {backup: path required, snapshot: path, cluster: str required, ca_cert_hash: str, etcd_ca: path, passphrase: str
        required, directory: path required, paths: list, of_other_host: bool, data_directory: path, etcdutl: path}
    returns: [bump_revision, manifest, snapshot, written]
  container_images:
    options: {images: list required, parallel: int, attempts: int, timeout: int, cri_socket: str}
    returns: [pulled]
  etcd_certificates:
    options: {state: str required requested signed, directory: path, owner: str, certificates: list, renew_days: int, plan: dict,
      common_name: str, days: int}
    returns: [ca, certificates, changes, has_ca_key, requests]
  etcd_info:
    options: {healthy: bool, members: list, only_nodes: list, step: dict, timeout: float, ca_cert: path, client_cert: path,
      client_key: path, request_timeout: float, control_planes: list, endpoints: list}
    returns: [agreement, cluster_id, decision, leader, members, reasons, versions]
  etcd_member:
    options: {state: str required learner voter absent follower, name: str, id: str, peer_urls: list, timeout: float, ca_cert: path,
      client_cert: path, client_key: path, request_timeout: float, control_planes: list, endpoints: list}
    returns: [members, steps]
  etcd_release:
    options: {version: str required, url: str, checksum: str, programs: list etcd etcdctl etcdutl, directory: path, data_directory: path}
    returns: [has_data, installed]
  etcd_reset:
    options: {leave_cluster: bool, service: str, data_directory: path, configuration: path, programs: path}
    returns: [removed]
  etcd_restore:
    options: {snapshot: path required, expected: dict, verify_only: bool, name: str, members: list, token: str, data_directory: path,
      owner: str, replace: bool, bump_revision: int, etcdutl: path}
    returns: [kept, snapshot]
  etcd_service:
    options: {state: str started joined restarted, name: str required, members: list required, nobody_has_data: bool, token: str,
      data_directory: path, bootstrap_file: path, service: str, restart_on: list, timeout: float, ca_cert: path, client_cert: path,
      client_key: path, request_timeout: float, control_planes: list}
    returns: [needs, steps]
  etcd_snapshot:
    options: {cluster: str required, directory: path required, keep: int, etcdutl: path, api_server_manifest: path, ca_cert: path,
      client_cert: path, client_key: path, request_timeout: float, control_planes: list, endpoints: list}
    returns: [path, removed, snapshot]
  etcd_snapshot_timer:
    options: {state: str present absent, schedule: str, directory: path, service: str, timer: str}
    returns: [changes]
  host_config:
    options: {files: list, absent: list, purge: list, kernel_modules: list, sysctls: dict, swap_off: bool, services: list}
    returns: [changes, services]
  kube_apply:
    options: {objects: list, manifests: list, kubeconfig: path}
    returns: [applied]
  kube_drain:
    options: {node: str required, state: str required cordoned drained schedulable absent, purpose: str run maintenance,
      own_only: bool, timeout: int, kubeconfig: path, empty_dir: bool, unmanaged: bool}
    returns: [blockers, pods, steps]
  kube_health:
    options: {api_ready: bool, api_servers: list, nodes_ready: list, node_versions: dict, coredns: bool, spread_coredns: bool,
      etcd: bool, static_pods: bool, timeout: int, kubeconfig: path}
    returns: [elapsed, missing, moved, nodes]
  kube_lock:
    options: {state: str present absent, lease: int, run_id: str, who: str, dead_run: str}
    returns: [holder]
  kube_node:
    options: {nodes: list required, kubeconfig: path}
    returns: [changed_nodes]
  kube_removal:
    options: {hosts: list required, found: dict required, local_etcd: bool, kubeconfig: path}
    returns: [removals]
  kube_upgrade_plan:
    options: {version: str required, images: list, hosts: dict required, kubeconfig: path, empty_dir: bool, unmanaged: bool}
    returns: [hosts, lines]
  kubeadm_certificate_key:
    options: {kubeconfig: path}
    returns: [certificate_key]
  kubeadm_certs:
    options: {state: str reported renewed, days: int, timeout: int}
    returns: [certificates, expired, renew, report, restart]
  kubeadm_config:
    options: {documents: list required, kubelet_extra_args: list, part: str host cluster, timeout: int}
    returns: [changes]
  kubeadm_info:
    options: {node_name: str, node_ip: str, resolve: list, ports: list, paths: list, asked: float, api_timeout: int, running_timeout: int}
    returns: [host]
  kubeadm_init:
    options: {documents: list required, ignore_preflight_errors: list, clean: bool, timeout: int}
    returns: [cluster, reasons, state]
  kubeadm_join:
    options: {documents: list required, token: str, ca_cert_hashes: list, certificate_key: str, endpoint: str required,
      ignore_preflight_errors: list, clean: bool, forgotten: bool, timeout: int}
    returns: [reasons, removed, state]
  kubeadm_reset:
    options: {leave_cluster: bool, timeout: int}
    returns: [removed]
  kubeadm_token:
    options: {state: str present absent cleanup, ttl: str, description: str, token_id: str, kubeconfig: path}
    returns: [ca_cert_hash, deleted, expires, token, token_id]
  kubeadm_upgrade:
    options: {version: str required, ignore_preflight_errors: list, timeouts: dict, timeout: int}
    returns: [reasons]
  load_balancer_server:
    options: {name: str, state: str required drained ready, backend: str, grace: float, timeout: float, socket: path}
    returns: [serves]
  sealed_files:
    options: {paths: list required, passphrase: str required}
    returns: [paths, sealed]
  static_pods:
    options: {state: str required stopped started, components: list, grace: int}
    returns: [steps]
  validate_inventory:
    options: {}
    returns: [allowed, findings]
filters:
  api_server_sans:
    options: {_input: list required, endpoint: str, vip: str, load_balancers: list, extra: list}
    returns: [_value]
  ca_cert_hash:
    options: {_input: str required}
    returns: [_value]
  containerd_hosts_files:
    options: {_input: dict required, folder: str}
    returns: [_value]
  etcd_initial_cluster:
    options: {_input: list required}
    returns: [_value]
  etcd_signing:
    options: {_input: dict required, candidates: list required}
    returns: [_value]
  kubeadm_documents:
    options: {_input: dict required, kind: str required init join}
    returns: [_value]
  to_toml:
    options: {_input: dict required}
    returns: [_value]
  upgrade_path:
    options: {_input: str required, target: str required}
    returns: [_value]
callbacks:
  cost:
    options: {file: str}
    returns: []
  timeline:
    options: {}
    returns: []

# yamllint disable-file
# What users are promised; written by tests/unit/project/interface.py.
---
make: [bench, bench-backup, bench-large, bench-scale, bench-upgrade, bench-validator, clean, docs, help, lab, lab-down,
  lint, lock, native, release, sanity, site, test, test-chaos, test-clusters, test-conformance, test-faults, test-long,
  test-newest, test-release, test-resume-all, test-unit, test-vm, upstream, venv]
make test-molecule-: [addons, air_gap, bad_changes, batches, calico, check, check_mode, cilium, compact, conformance, control_plane_recovery,
  database, debian13, default, defrag, defrag_external, dns, docker, docker_take_over, etcd_recovery, etcd_removal, expired_external,
  external_etcd, failed_upgrade, firewalls, grow, hardened, hardened_addons, hardened_changes, in_use, life, local_load_balancer,
  lost_data, lost_data_external, neglect, nodes, outdated, own_load_balancer, patch, public, released, reset, resume, rotate,
  rotate_external, rotate_single, route, rpm, single_node, take_over, take_over_external, take_over_ha, take_over_kubespray,
  take_over_kubespray_external, take_over_kubespray_old, trial, tutorial, vagrant_ha, vagrant_ipvs, vagrant_lab, vagrant_pair,
  vagrant_single, vagrant_worker, versions, workflows]
lab:
  up: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb, nine-workers,
    pair, single, small, workers, --name, --kubernetes, 1.38.0, 1.37.3, 1.37.1, 1.36.3, 1.35.12, 1.34.3, 1.33.4, 1.32.3,
    1.31.4, before, auto, --os, debian12, debian13, mixed, redhat, --network, flannel, cilium, calico, --addons, --source,
    mirror, public, auto, bundle, --traits]
  down: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb, nine-workers,
    pair, single, small, workers, --name]
  inventory: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb,
    nine-workers, pair, single, small, workers, --name]
  kubectl: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb, nine-workers,
    pair, single, small, workers, --name]
  exec: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb, nine-workers,
    pair, single, small, workers, --name, node]
  node: [--topology, balanced, compact, dual-stack, edge, external-etcd, five-etcd, five-nodes, ha, life, local-lb, nine-workers,
    pair, single, small, workers, --name, stop, kill, start, restart, replace, node]
  mirror: [--kubernetes, 1.38.0, 1.37.3, 1.37.1, 1.36.3, 1.35.12, 1.34.3, 1.33.4, 1.32.3, 1.31.4, before, --containerd,
    2.4.4, 2.3.7]
  status: []
playbooks:
  adopt.yml: []
  backup.yml: []
  bundle.yml: []
  check.yml: []
  cluster.yml: [inventory]
  defrag.yml: []
  downloads.yml: []
  kubeconfig.yml: []
  maintenance.yml: [always, begin, end, never]
  patch.yml: []
  remove_node.yml: []
  renew_certs.yml: []
  reset.yml: []
  restore.yml: [list, rehearse]
  rotate.yml: []
  upgrade.yml: [download, plan]
variables: {kube_version: str, kube_cluster_name: str, kube_dns_domain: str, kube_kubeconfig_path: str, kube_kubeconfig_endpoint: str,
  kube_pod_subnet: str, kube_service_subnet: str, kube_node_cidr_mask: int, kube_node_cidr_mask_ipv6: int, kube_network_plugin: str,
  kube_network_manifests: list, kube_network_mtu: int, kube_network_port: int, kube_flannel_version: str, kube_flannel_image: str,
  kube_flannel_cni_plugin_image: str, kube_flannel_interface: str, kube_network_policies: bool, kube_network_policies_image: str,
  kube_calico_version: str, kube_calico_vxlan: str, kube_calico_ip_autodetection: str, kube_calico_manifest_url: str, kube_calico_manifest_checksum: str,
  kube_cilium_version: str, kube_cilium_hubble: bool, kube_cilium_values: dict, kube_cilium_chart_url: str, kube_cilium_chart_checksum: str,
  kube_helm_version: str, kube_helm_archive_url: str, kube_helm_archive_checksum: str, kube_proxy_mode: str, kube_dns_upstreams: list,
  kube_dns_zones: dict, kube_dns_hosts: dict, kube_dns_corefile: str, kube_dns_replicas: int, kube_dns_resources: dict,
  kube_dns_disruption_budget: bool, kube_addons: list, kube_load_balancer_addresses: list, kube_addon_images: dict, kube_addons_mirror: str,
  kube_manifests: list, kube_cloud_provider: str, kube_tools: list, kube_kompose_version: str, kube_kompose_url: str, kube_kompose_checksum: str,
  kube_kustomize_version: str, kube_kustomize_archive_url: str, kube_kustomize_archive_checksum: str, kube_api_port: int,
  kube_api_endpoint: str, kube_api_vip: str, kube_api_vip_interface: str, kube_api_vip_router_id: int, kube_load_balancer_port: int,
  kube_local_load_balancer_port: int, kube_api_on_localhost: bool, kube_confirm_endpoint: str, kube_confirm_rejoin: str,
  kube_rebuild_hosts: str, kube_certificate_authorities: dict, kube_cert_extra_sans: list, kube_image_repository: str, kube_sandbox_image: str,
  kube_registry_mirrors: dict, kube_registries: dict, kube_trusted_cas: str, kube_package_repository: str, kube_package_key_url: str,
  kube_package_key_fingerprint: str, kube_containerd_version: str, kube_containerd_repository: dict, kube_containerd_key_url: str,
  kube_containerd_key_fingerprint: str, kube_downloads_directory: str, kube_downloads_os_family: str, kube_bundle: str,
  kube_bundle_checksum: str, kube_bundle_systems: list, kube_bundle_images: list, kube_http_proxy: str, kube_https_proxy: str,
  kube_no_proxy: str, kube_node_ip: str, kube_node_name: str, kube_node_labels: dict, kube_node_taints: taints, kube_swap_off: bool,
  kube_host_packages: list, kube_firewall: str, kube_firewall_api_clients: list, kube_host_protections: list, kube_time_sync: bool,
  kube_runtimes: dict, kube_node_kubelet_config: dict, kube_adopt_containerd: bool, kube_containerd_config: dict, kube_container_runtime: str,
  kube_docker_config: dict, kube_cri_dockerd_version: str, kube_cri_dockerd_archive_url: str, kube_cri_dockerd_archive_checksum: str,
  kube_apiserver_extra_args: args, kube_controller_manager_extra_args: args, kube_scheduler_extra_args: args, kube_kubelet_extra_args: args,
  kube_kubelet_config: dict, kube_proxy_config: dict, kube_cluster_configuration: dict, kube_leader_election: dict, kube_timeouts: dict,
  kube_ignore_preflight_errors: list, kube_encrypt_secrets: bool, kube_verify_kubelets: bool, kube_audit: bool, kube_audit_policy: dict,
  kube_oidc: records, kube_hardening: str, kube_hardening_skip: list, kube_hardening_pod_security: str, kube_allow_pod_security_violations: bool,
  kube_control_plane_files: records, kube_etcd_snapshot_schedule: str, kube_etcd_snapshot_keep: int, kube_etcd_version: str,
  kube_stacked_etcd_version: str, kube_etcd_archive_url: str, kube_etcd_archive_checksum: str, kube_etcd_data_directory: str,
  kube_etcd_quota_mib: int, kube_etcd_compaction_retention: str, kube_etcd_config: dict, kube_metrics: bool, kube_check_metrics: str,
  kube_drain_timeout: int, kube_drain_empty_dir: bool, kube_drain_unmanaged: bool, kube_drain_ignore_budgets: list, kube_confirm_stranded_data: str,
  kube_allow_workload_downtime: bool, kube_drain_policy: str, kube_upgrade_batch: str, kube_stop_after: str, kube_allow_removed_apis: bool,
  kube_upgrade_snapshot: bool, kube_upgrade_trial: bool, kube_upgrade_via: list, kube_upgrade_from: str, kube_confirm_upgrade: str,
  kube_reboot: str, kube_reboot_timeout: int, kube_hooks: dict, kube_maintenance_hosts: str, kube_confirm_powered_off: str,
  kube_remove_hosts: str, kube_renew_days: int, kube_renew_schedule: str, kube_check_accept: str, kube_check_strict: bool,
  kube_check_timeout: int, kube_check_json: str, kube_check_service: str, kube_check_page: str, kube_support_bundle: str,
  kube_break_lock: str, kube_confirm_reset: str, kube_reset_packages: bool, kube_reset_keep_snapshots: bool, kube_backup_directory: str,
  kube_backup_from_member: str, kube_backup_keep: int, kube_backup_passphrase: str, kube_backup_fetch_directory: str, kube_backup_repository: str,
  kube_backup_repository_password: str, kube_backup_repository_environment: dict, kube_backup_repository_ca_cert: str, kube_backup_repository_ssh_key: str,
  kube_backup_repository_known_hosts: str, kube_backup_repository_keep: dict, kube_backup_repository_max_age_hours: int,
  kube_restore_from_repository: str, kube_restore_backup: str, kube_restore_snapshot: str, kube_restore_namespaces: str,
  kube_confirm_empty_claims: str, kube_restore_keep_etcd: bool, kube_confirm_restore: str, kube_confirm_lost: str, kube_rotate: str,
  kube_confirm_rotate: str, kube_rotate_restart_workloads: bool, kube_rotate_jwks_pause: str, kube_rotate_abandon: bool,
  kube_user: str, kube_user_role: str, kube_user_namespace: str, kube_user_lifetime: str, kube_user_revoke: bool, kube_own_variables: list,
  kube_own_groups: list, kube_allow_many_control_planes: bool, kube_allow_single_endpoint: bool, kube_allow_resolver_in_ranges: bool,
  kube_allow_interfaces_in_ranges: bool, kube_allow_vip_outside_subnet: bool, kube_allow_vip_in_use: bool, kube_allow_untested_version: bool,
  kube_allow_untested_containerd: bool, kube_allow_untested_os: bool, kube_allow_time_difference: bool, kube_allow_ports_in_use: bool,
  kube_allow_small_disk: bool, kube_allow_local_resolver: bool, kube_allow_closed_ports: bool, kube_allow_not_ready: bool}
codes: [E0101, E0103, E0110, E0111, E0112, E0113, E0116, E0117, E0118, E0119, E0120, E0124, E0128, E0201, E0202, E0203,
  E0204, E0206, E0207, E0208, E0209, E0210, E0211, E0212, E0213, E0214, E0215, E0301, E0302, E0303, E0304, E0306, E0307,
  E0308, E0309, E0310, E0311, E0312, E0313, E0314, E0315, E0316, E0401, E0402, E0403, E0404, E0405, E0406, E0407, E0408,
  E0409, E0410, E0411, E0412, E0413, E0415, E0416, E0440, E0443, E0450, E0451, E0452, E0453, E0454, E0456, E0460, E0461,
  E0462, E0463, E0464, E0465, E0466, E0467, E0468, E0469, E0470, E0471, E0476, E0478, E0502, E0503, E0504, E0505, E0507,
  E0508, E0510, E0511, E0512, E0513, E0515, E0517, E0519, E0520, E0521, E0522, E0530, E0533, E0534, E0535, E0536, E0601,
  E0603, E0604, E0605, E0607, E0610, E0612, E0613, E0614, E0615, E0708, E0709, E0710, E0712, E0713, E0714, E0720, E0721,
  E0722, E0723, E0730, E0731, E0740, E0741, E0742, E0745, E0746, E0750, E0751, E0752, E0753, E0759, E0801, E0803, E0804,
  E0805, E0806, E0808, E0809, E0810, E0811, E0812, E0813, E0814, E0815, E0816, E0817, E0818, E0820, E0821, E0825, E0826,
  E0827, E0828, E0830, E0831, E0832, E0833, E0834, E0835, E0836, E0837, E0839, E0840, E0841, E0842, E0847, E0848, E0849,
  E0850, E0853, E0854, E0856, E0860, E0862, E0892, E0901, E0902, E0903, E0904, E0905, E0906, E0907, E0909, E0910, E0911,
  E0912, E0913, E0914, E0915, E0916, E0917, E0919, E0920, E0922, E0923, E0924, E0926, E0941, E0948, E0999, E1001, E1002,
  E1003, E1007, E1008, E1010, E1012, E1013, E1014, E1015, E1020, E1021, E1022, E1023, E1024, E1026, E1028, E1029, E1030,
  E1031, E1032, E1035, E1038, E1041, E1042, E1050, E1052, E1053, E1054, E1055, E1061, E1063, E1070, E1072, E1080, E1081,
  E1090, E1091, E1092, E1094, E1095, E1096, E1098, E1100, E1101, E1102, E1120, E1140, E1141, E1142, E1143, E1150, E1170,
  E1171, E1172, E1174, E1175, E1200, E1201, E1202, E1203, E1204, E1205, E1206, E1208, E1220, E1221, E1222, E1223, E1230,
  E1231, E1270, E1271, E1320, E1321, E1322, E1323, E1324, E1325, E1340, E1342, E1345, E1346, E1347, E1348, E1350, E1351,
  E1353, E1360, E1361, E1362, E1390, E1392, E2011, E2012, E2013, E2014, E2015, E2101, E2102, E2103, E2110, E2111, E2112,
  E2113, E2114, E2115, E2116, E2117, E2118, E2119, E2120, E2121, E2122, E2123, E2124, E2125, E2126, E2127, E2150, E2151,
  E2152, E2153, E2154, E2155, E2156, E2201, E2202, E2210, E2211, E2212, E2213, E2214, E2215, E2221, E2222, E2251, E2252,
  E2301, E2302, E2303, E2304, E2305, E2306, E2307, E2308, E2310, E2311, E2312, E2313, E2314, E2315, E2316, E2317, E2318,
  E2320, E2321, E2330, E2331, E2332, E2333, E2334, E2335, E2336, E2337, E2338, E2340, E2341, E2342, E2343, E2344, E2345,
  E2346, E2347, E2348, E2349, E2350, E2351, E2352, E2353, E2354, E2355, E2356, E2357, E2358, E2359, E2360, E2361, E2362,
  E2363, E2364, E2365, E2366, E2367, E2368, E2369, E2370, E2371, E2372, E2380, E2381, E2382, E2383, E2384, E2385, E2386,
  E2398, E2401, E2402, E2403, E2404, E2405, E2406, E2407, E2408, E2411, E2412, E2413, E2415, E2416, E2417, E2418, E2419,
  E2420, E2421, E2422, E2423, E2424, E2425, E2426, E2427, E2428, E2430, E2431, E2440, E2441, E2442, E2444, E2445, E2446,
  E2447, E2448, E2449, E2455, E2456, E2457, E2458, E2459, E2463, E2472, E2501, E2502, E2503, E2504, E2505, E2507, E2508,
  E2510, E2511, E2512, E2516, E2517, E2520, E2521, E2522, E2530, E2531, E2532, E2533, E2540, E2541, E2542, E2543, E2544,
  E2545, E2546, E2547, E2550, E2551, E2560, E2561, E2562, E2563, E2564, E2565, E2566, E2567, E2569, E2570, E2571, E2572,
  E2573, E2574, E2575, E2576, E2577, E2578, E2579, E2580, E2581, E2582, E2590, E2591, E2592, E2593, E2594, E2595, E2650,
  E2651, E2652, E2653, E2654, E2700, E2701, E2710, E2750, E2751, E2752, E2753, E2754, E2760, E2761, E2762, E2763, E2764,
  E2765, E2766, E2767, E2768, E2769, E2770, E2800, E2801, E2802, E2803, E2804, E2805, E2806, E2807, E2808, E2810, E2840,
  E2841, E2842, E2860, E2861, E2862, E2865, E2866, E2870, E2880, E2901, E2902, E2910, E2911, E2912, E2913, E2914, E2915,
  E2916, E2917, E2918, E2919, E2920, E2921, E2930, E2931, E2932, E2933, E2935, E2941, E2942, E2950, E2951, E2952, E2970,
  E2971, E2972, E2973, E2981, E2983, E2984, E2985, E2987, E2988, W0102, W0104, W0123, W0125, W0126, W0127, W0216, W0217,
  W0317, W0318, W0414, W0417, W0418, W0441, W0442, W0455, W0475, W0477, W0506, W0509, W0514, W0516, W0518, W0523, W0528,
  W0531, W0532, W0602, W0611, W0616, W0617, W0707, W0711, W0724, W0754, W0755, W0756, W0757, W0758, W0802, W0807, W0819,
  W0823, W0829, W0838, W0851, W0852, W0855, W0857, W0858, W0859, W0861, W0863, W0890, W0891, W0894, W0895, W0896, W0908,
  W0918, W0921, W0925, W0927, W0940, W0942, W0943, W0944, W0945, W0946, W1011, W1016, W1025, W1027, W1033, W1034, W1036,
  W1037, W1039, W1040, W1043, W1051, W1056, W1057, W1058, W1060, W1062, W1064, W1071, W1073, W1074, W1075, W1082, W1083,
  W1093, W1121, W1122, W1123, W1144, W1145, W1147, W1148, W1151, W1152, W1173, W1176, W1177, W1207, W1209, W1232, W1233,
  W1234, W1250, W1272, W1290, W1291, W1341, W1349, W1352, W1380, W1381, W1391, W1393, W2016, W2373, W2374, W2429, W2460,
  W2461, W2462, W2467, W2468, W2469, W2506, W2509, W2514, W2515, W2568, W2809, W2811, W2812, W2843, W2867, W2881, W2900,
  W2922, W2923, W2924, W2934, W2940, W2953, W2980, W2982]
conditions: [AddressIsHeld, AdoptionFinished, ApiAnswers, ApiIsAudited, ApiServersAreReady, ApisAreServed, ApisStay, ApplicationsRun,
  BackupIsOffSite, BalancersServeAll, CertificatesAreValid, ClocksAgree, CniIsManaged, ComponentsRun, ConnectionsHaveRoom,
  ContainerdIsCurrent, ContainerdRuns, ContainersCanSignal, ControllersWork, DisksHaveRoom, DisksMounted, DnsAnswers, DnsHasNoLoop,
  EndpointAnswers, EndpointIsRedundant, EtcdDataIsIntact, EtcdHasQuorum, EtcdIsPatched, EtcdIsSaved, EtcdMembersConnect,
  EtcdMembersWork, EtcdRuns, EtcdWritesFast, HaproxyRuns, HostsAnswer, HostsAreNodes, HostsAreProtected, IngressIsMaintained,
  InventoryAgrees, KeepalivedRuns, KernelForwards, KubeadmObjectsExist, KubeletRuns, KubeletsAnswer, KubeletsAreVerified,
  KubernetesIsMaintained, ManifestsAreRead, MemoryIsLeft, NameServersAnswer, NamespacesEnd, NoRebootPending, NodesAreReady,
  NodesTakePods, PodNetworkConnects, PodRoutesExist, PodsReachOthers, PodsStart, PoliciesAreOn, PoliciesHold, ProbesSucceed,
  RenewalIsScheduled, RotationFinished, SecretsAreEncrypted, ServiceAnswers, SnapshotsAreScheduled, SwapIsOff, SystemPodsRun,
  VersionsAgree, WebhooksAnswer]
roles:
  container_runtime:
    main: {container_runtime_sandbox_image: str, container_runtime_images: list, container_runtime_pull_parallel: int, container_runtime_socket: str,
      container_runtime_is_node: bool, container_runtime_files: list, container_runtime_runtimes: dict}
  control_plane:
    main: {control_plane_action: str init join_control_plane, control_plane_node_name: str, control_plane_node_ip: str,
      control_plane_node_ips: list, control_plane_schedulable: bool, control_plane_restarts: bool, control_plane_clean: bool,
      control_plane_forget_member: bool, control_plane_join_as: str control_plane worker, control_plane_join_file: path,
      control_plane_first: str, control_plane_endpoint: str, control_plane_sans: list, control_plane_documents: list, control_plane_load_balancers: list,
      control_plane_etcd_endpoints: list, control_plane_timeout: int, control_plane_gate_timeout: int}
    join_secrets: {control_plane_node_name: str, control_plane_node_ip: str, control_plane_join_as: str control_plane worker,
      control_plane_join_file: path, control_plane_first: str, control_plane_endpoint: str}
  etcd:
    main: {etcd_is_member: bool, etcd_start: bool, etcd_leave_cluster: bool, etcd_name: str, etcd_members: list, etcd_hosts: list,
      etcd_in_use: bool, etcd_token: str, etcd_version: str, etcd_certificate_authority: dict, etcd_certificate_days: int,
      etcd_renew_days: int, etcd_only_nodes: list, etcd_timeout: int}
  kube_packages:
    main: {kube_packages_node: bool, kube_packages_required: list, kube_packages_allow_downgrade: bool, kube_packages_more: list,
      kube_packages_only: list, kube_packages_fetch: bool, kube_packages_os: dict, kube_packages_lock_timeout: int, kube_packages_version: str,
      kube_packages_containerd_version: str}
  load_balancer:
    main: {load_balancer_backends: list, load_balancer_bind_addresses: list, load_balancer_os_family: str debian redhat,
      load_balancer_port: int, load_balancer_localhost_port: int, load_balancer_stats_port: int, load_balancer_vip: str,
      load_balancer_vip_prefix: int, load_balancer_vip_interface: str, load_balancer_priority: int, load_balancer_address: str,
      load_balancer_peers: list, load_balancer_before: dict, load_balancer_unneeded: list haproxy keepalived}
  network:
    main: {network_verify_traffic: bool, network_nodes: list, network_api_endpoint: str, network_without_kube_proxy: bool}
  node:
    main: {node_kernel_modules: list, node_os_family: str debian redhat, node_sysctls: dict, node_router_interfaces: list,
      node_kernel_defaults: bool, node_file_permissions: bool}
  reset:
    main: {reset_confirm: str, reset_node: bool, reset_leave_cluster: bool, reset_load_balancer: bool, reset_packages: bool,
      reset_keep_snapshots: bool, reset_etcd: bool, reset_etcd_member: bool, reset_kubeconfig: bool, reset_timeout: int}
  worker:
    main: {worker_node_name: str, worker_node_ip: str, worker_node_ips: list, worker_clean: bool, worker_first_control_plane: str,
      worker_endpoint: str, worker_documents: list, worker_timeout: int}
role variables:
  addons: {addons_control_planes_answer: bool, addons_measured_nodes: list, addons_wait: bool, addons_timeout: int, addons_kubelets: dict}
  adopt: {adopt_directory: str, adopt_inventory: bool, adopt_allow_changes: list, adopt_etcd_image_tag: str, adopt_timeout: int}
  backup: {backup_fetch_directory: str, backup_more_secrets: dict, backup_external_etcd: bool}
  bundle: {bundle_repositories: list}
  check: {check_control_planes: list}
  cluster_dns: {cluster_dns_corefile: str, cluster_dns_replicas: int, cluster_dns_resources: dict, cluster_dns_canary: bool,
    cluster_dns_timeout: int}
  container_runtime: {container_runtime_sandbox_image: str, container_runtime_images: list, container_runtime_pull_parallel: int,
    container_runtime_socket: str, container_runtime_is_node: bool, container_runtime_files: list, container_runtime_runtimes: dict}
  control_plane: {control_plane_action: str init join_control_plane, control_plane_node_name: str, control_plane_node_ip: str,
    control_plane_node_ips: list, control_plane_schedulable: bool, control_plane_restarts: bool, control_plane_clean: bool,
    control_plane_forget_member: bool, control_plane_join_as: str control_plane worker, control_plane_join_file: path, control_plane_first: str,
    control_plane_endpoint: str, control_plane_sans: list, control_plane_documents: list, control_plane_load_balancers: list,
    control_plane_etcd_endpoints: list, control_plane_timeout: int, control_plane_gate_timeout: int, control_plane_local_etcd: bool,
    control_plane_return_timeout: int}
  defrag: {defrag_force: bool, defrag_stacked: bool, defrag_quota_bytes: int, defrag_load_balancers: list, defrag_disconnect_mib: int,
    defrag_timeout: int}
  etcd: {etcd_is_member: bool, etcd_start: bool, etcd_leave_cluster: bool, etcd_name: str, etcd_members: list, etcd_hosts: list,
    etcd_in_use: bool, etcd_token: str, etcd_version: str, etcd_certificate_authority: dict, etcd_certificate_days: int,
    etcd_renew_days: int, etcd_only_nodes: list, etcd_timeout: int}
  handover: {handover_nodes: list, handover_dns_disabled: bool, handover_endpoint: str, handover_former_endpoints: list,
    handover_admin_endpoint: str, handover_admin_host: str, handover_timeout: int, handover_cloud_timeout: int, handover_verify_traffic: bool}
  hooks: {hooks_point: str before_drain after_drain before_uncordon after_join, hooks_operation: str, hooks_node_name: str,
    hooks_control_plane: str}
  host: {host_is_node: bool, host_has_load_balancer: bool, host_rollout: str none stage apply, host_rollout_timeout: int}
  kube_packages: {kube_packages_node: bool, kube_packages_required: list, kube_packages_allow_downgrade: bool, kube_packages_more: list,
    kube_packages_only: list, kube_packages_fetch: bool, kube_packages_os: dict, kube_packages_lock_timeout: int, kube_packages_version: str,
    kube_packages_containerd_version: str, kube_packages_unwanted: list}
  kubeconfig: {kubeconfig_control_planes: list, kubeconfig_admin_conf: str, kubeconfig_user_directory: str}
  load_balancer: {load_balancer_backends: list, load_balancer_bind_addresses: list, load_balancer_os_family: str debian
      redhat, load_balancer_port: int, load_balancer_localhost_port: int, load_balancer_stats_port: int, load_balancer_vip: str,
    load_balancer_vip_prefix: int, load_balancer_vip_interface: str, load_balancer_priority: int, load_balancer_address: str,
    load_balancer_peers: list, load_balancer_before: dict, load_balancer_unneeded: list haproxy keepalived}
  maintenance: {maintenance_node_name: str, maintenance_speaker: str, maintenance_nodes: list, maintenance_control_planes: list,
    maintenance_local_etcd: bool}
  manifests: {manifests_timeout: int}
  network: {network_verify_traffic: bool, network_nodes: list, network_api_endpoint: str, network_without_kube_proxy: bool}
  node: {node_kernel_modules: list, node_os_family: str debian redhat, node_sysctls: dict, node_router_interfaces: list,
    node_kernel_defaults: bool, node_file_permissions: bool}
  patch: {patch_pins: dict, patch_containerd_timeout: int, patch_gate_timeout: int}
  preflight: {preflight_purpose: str build upgrade maintain restore, preflight_node_name: str, preflight_api_port: int,
    preflight_endpoint: str, preflight_resolver_file: str, preflight_paths: list, preflight_snapshot_paths: list, preflight_control_planes: list}
  remove_node: {remove_node_nodes: list, remove_node_speakers: list, remove_node_load_balancers: list, remove_node_local_etcd: bool,
    remove_node_timeout: int}
  renew_certs: {renew_certs_node_name: str, renew_certs_load_balancers: list, renew_certs_local_etcd: bool, renew_certs_documents: list,
    renew_certs_timeout: int}
  repair: {repair_control_plane: str, repair_documents: list, repair_unmanaged_network: bool, repair_joins: bool}
  reset: {reset_confirm: str, reset_node: bool, reset_leave_cluster: bool, reset_load_balancer: bool, reset_packages: bool,
    reset_keep_snapshots: bool, reset_etcd: bool, reset_etcd_member: bool, reset_kubeconfig: bool, reset_timeout: int}
  restore: {restore_can_keep_etcd: bool, restore_ca_cert_hash: str, restore_related_ca_hashes: list, restore_signer: str,
    restore_silent_hosts: list, restore_secrets: list, restore_members: list, restore_name: str, restore_data_directory: str,
    restore_owner: str, restore_timeout: int}
  rotate: {rotate_timeout: int}
  security: {security_encrypt: bool, security_new_cluster: bool, security_purge_etcd: bool, security_timeout: int, security_key_source: str,
    security_generate_key: bool, security_pod_level: str, security_pod_exempt: list}
  upgrade: {upgrade_node_name: str, upgrade_speaker: str, upgrade_images: list, upgrade_sandbox_image: str, upgrade_load_balancers: list,
    upgrade_local_etcd: bool, upgrade_os: dict, upgrade_timeout: int, upgrade_gate_timeout: int, upgrade_snapshot_directory: path}
  worker: {worker_node_name: str, worker_node_ip: str, worker_node_ips: list, worker_clean: bool, worker_first_control_plane: str,
    worker_endpoint: str, worker_documents: list, worker_timeout: int}
modules:
  cluster_restore:
    options: {backup: path, snapshot: path, control_plane: bool, keys_since: str, cluster: str required, ca_cert_hash: str,
      related_ca_hashes: list, etcd_ca: path, passphrase: str, directory: path required, paths: list, from_host_archive: bool,
      encryption_config: str  replace if_missing, managed_files: bool, data_directory: path, kubernetes_version: str, etcdutl: path}
    returns: [bump_revision, encryption_config, managed_files, manifest, snapshot, written]
  container_images:
    options: {images: list required, parallel: int, attempts: int, timeout: int, cri_socket: str}
    returns: [pulled]
  etcd_member:
    options: {state: str required learner voter absent follower, name: str, id: str, peer_urls: list, timeout: float, ca_cert: path,
      client_cert: path, client_key: path, request_timeout: float, control_planes: list, endpoints: list}
    returns: [members, steps]
  etcd_snapshot:
    options: {cluster: str required, directory: path required, keep: int, etcdutl: path, api_server_manifest: path, ca_cert: path,
      client_cert: path, client_key: path, request_timeout: float, control_planes: list, endpoints: list}
    returns: [path, removed, snapshot]
  kube_apply:
    options: {name: str, objects: list, manifests: list, url: str, checksum: str, patches: list, new: bool, skip_owned: bool,
      kubeconfig: path, proxy: dict, timeout: int, verify_traffic: bool}
    returns: [applied]
  kube_drain:
    options: {node: str required, state: str required cordoned drained schedulable recovered absent, purpose: str run maintenance,
      own_cordon_only: bool, wait_for_workloads: bool, timeout: int, recovery_timeout: int, kubeconfig: path, empty_dir: bool,
      unmanaged: bool, allow_downtime: bool, ignore_budgets: list}
    returns: [blockers, pods, steps]
  kubeadm_token:
    options: {state: str present absent cleanup, ttl: str, description: str, token_id: str, kubeconfig: path}
    returns: [ca_cert_hash, deleted, expires, token, token_id]
filters:
  ca_cert_hash:
    options: {_input: str required}
    returns: [_value]
callbacks:
  cost:
    options: {file: str}
    returns: []
  timeline:
    options: {}
    returns: []
names:
  roles: [addons, adopt, backup, bundle, check, cluster_dns, container_runtime, control_plane, defrag, etcd, handover, hooks,
    host, kube_packages, kubeconfig, load_balancer, maintenance, manifests, network, node, patch, preflight, remove_node,
    renew_certs, repair, reset, restore, rotate, security, upgrade, worker]
  modules: [admin_kubeconfig, adoption_info, adoption_plan, adoption_step, api_server_info, backup_repository, check_info,
    check_report, cluster_addons, cluster_backup, cluster_bundle, cluster_dns, cluster_downloads, cluster_manifests, cluster_plan,
    cluster_restore, container_images, containerd_swap, etcd_certificates, etcd_defrag, etcd_info, etcd_member, etcd_release,
    etcd_reset, etcd_restore, etcd_service, etcd_snapshot, etcd_snapshot_info, etcd_snapshot_timer, guarded, host_baseline,
    host_bundle, host_config, host_firewall, host_packages, host_patch, host_reset, host_setup, host_tools, host_trust,
    kube_apply, kube_chart, kube_drain, kube_drain_plan, kube_encryption, kube_health, kube_lock, kube_node, kube_patch_plan,
    kube_removal, kube_rotation, kube_rotation_cluster, kube_rotation_keys, kube_rotation_plan, kube_runtime_classes, kube_upgrade_plan,
    kube_upgrade_sources, kubeadm_certificate_key, kubeadm_certs, kubeadm_certs_timer, kubeadm_config, kubeadm_etcd_quota,
    kubeadm_etcd_version, kubeadm_info, kubeadm_init, kubeadm_join, kubeadm_repair, kubeadm_reset, kubeadm_token, kubeadm_trial,
    kubeadm_upgrade, kubelet_certificate, kubelet_checkpoint, load_balancer_failover, load_balancer_server, member_backup,
    node_rebuild, open_backup, plan_steps, pod_security_info, reset_plan, restore_keys, restore_kubelet, restore_nodes,
    restore_pod_network, sealed_files, skipped_host, static_pods, support_info, unmanaged_pods, user_kubeconfig, validate_inventory]
  filter: [api_server_sans, ca_cert_hash, containerd_hosts_files, etcd_initial_cluster, etcd_signing, kubeadm_documents,
    registry_logins, to_toml, upgrade_path, worker_batches]

# Written by `make docs` from the table of public variables; do not edit.
---
# yamllint disable rule:line-length
quorum_plan: {}  # set by the preflight role; see plugins/plugin_utils/_plan/model.py
quorum_host: "{{ quorum_plan.hosts[inventory_hostname] | default({}) }}"  # this host's part of the plan
kube_cluster_name: kubernetes
kube_dns_domain: cluster.local
kube_kubeconfig_endpoint: ''
kube_pod_subnet: 10.244.0.0/16
kube_service_subnet: 10.96.0.0/12
kube_node_cidr_mask: 24
kube_node_cidr_mask_ipv6: 64
kube_network_plugin: flannel
kube_network_manifests: []
kube_network_mtu: 0
kube_network_port: 0
kube_flannel_version: 0.29.0
kube_flannel_image: ghcr.io/flannel-io/flannel:v{version}
kube_flannel_cni_plugin_image: ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1
kube_flannel_interface: ''
kube_network_policies: true
kube_network_policies_image: docker.io/cloudnativelabs/kube-router:v2.12.1
kube_calico_version: 3.32.4
kube_calico_vxlan: Always
kube_calico_ip_autodetection: ''
kube_calico_manifest_url: https://raw.githubusercontent.com/projectcalico/calico/v{version}/manifests/calico-vxlan.yaml
kube_calico_manifest_checksum: ''
kube_cilium_version: 1.20.6
kube_cilium_hubble: false
kube_cilium_values: {}
kube_cilium_chart_url: https://helm.cilium.io/cilium-{version}.tgz
kube_cilium_chart_checksum: ''
kube_helm_version: 4.3.3
kube_helm_archive_url: https://get.helm.sh/helm-v{version}-linux-{arch}.tar.gz
kube_helm_archive_checksum: ''
kube_proxy_mode: iptables
kube_dns_upstreams: []
kube_dns_zones: {}
kube_dns_hosts: {}
kube_dns_corefile: ''
kube_dns_replicas: 0
kube_dns_resources: {}
kube_dns_disruption_budget: true
kube_addons: []
kube_load_balancer_addresses: []
kube_addon_images: {}
kube_addons_mirror: ''
kube_manifests: []
kube_cloud_provider: none
kube_tools: []
kube_kompose_version: 1.38.0
kube_kompose_url: https://github.com/kubernetes/kompose/releases/download/v{version}/kompose-linux-{arch}
kube_kompose_checksum: ''
kube_kustomize_version: 5.8.3
kube_kustomize_archive_url: https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize/v{version}/kustomize_v{version}_linux_{arch}.tar.gz
kube_kustomize_archive_checksum: ''
kube_api_port: 6443
kube_api_endpoint: ''
kube_api_vip: ''
kube_api_vip_interface: ''
kube_api_vip_router_id: 51
kube_load_balancer_port: 6443
kube_local_load_balancer_port: 8443
kube_api_on_localhost: false
kube_confirm_endpoint: ''
kube_confirm_rejoin: ''
kube_rebuild_hosts: ''
kube_certificate_authorities: {}
kube_cert_extra_sans: []
kube_image_repository: registry.k8s.io
kube_sandbox_image: ''
kube_registry_mirrors: {}
kube_registries: {}
kube_trusted_cas: ''
kube_package_repository: https://pkgs.k8s.io/core:/stable:/v{minor}/deb/
kube_package_key_url: https://pkgs.k8s.io/core:/stable:/v{minor}/deb/Release.key
kube_package_key_fingerprint: DE15B14486CD377B9E876E1A234654DA9A296436
kube_containerd_version: 2.4.*
kube_containerd_repository:
  url: https://download.docker.com/linux/{os}
  suite: '{codename}'
  components: stable
kube_containerd_key_url: https://download.docker.com/linux/{os}/gpg
kube_containerd_key_fingerprint: 9DC858229FC7DD38854AE2D88D81803C0EBFCD88
kube_downloads_directory: ''
kube_downloads_os_family: debian
kube_bundle: ''
kube_bundle_checksum: ''
kube_bundle_systems: []
kube_bundle_images: []
kube_http_proxy: ''
kube_https_proxy: ''
kube_no_proxy: ''
kube_node_ip: ''
kube_node_name: ''
kube_node_labels: {}
kube_node_taints: []
kube_swap_off: true
kube_host_packages: []
kube_firewall: check
kube_firewall_api_clients:
  - 0.0.0.0/0
  - ::/0
kube_host_protections:
  - reserved-memory
  - image-gc
  - graceful-shutdown
  - no-automatic-restarts
kube_time_sync: true
kube_runtimes: {}
kube_node_kubelet_config: {}
kube_adopt_containerd: false
kube_containerd_config: {}
kube_container_runtime: containerd
kube_docker_config: {}
kube_cri_dockerd_version: 0.3.25
kube_cri_dockerd_archive_url: https://github.com/Mirantis/cri-dockerd/releases/download/v{version}/cri-dockerd-{version}.{arch}.tgz
kube_cri_dockerd_archive_checksum: ''
kube_apiserver_extra_args: []
kube_controller_manager_extra_args: []
kube_scheduler_extra_args: []
kube_kubelet_extra_args: []
kube_kubelet_config: {}
kube_proxy_config: {}
kube_cluster_configuration: {}
kube_leader_election: {}
kube_timeouts: {}
kube_ignore_preflight_errors: []
kube_encrypt_secrets: true
kube_verify_kubelets: true
kube_audit: true
kube_audit_policy: {}
kube_oidc: []
kube_hardening: none
kube_hardening_skip: []
kube_hardening_pod_security: restricted
kube_allow_pod_security_violations: false
kube_control_plane_files: []
kube_etcd_snapshot_schedule: '*-*-* 00/6:00'
kube_etcd_snapshot_keep: 24
kube_etcd_version: ''
kube_stacked_etcd_version: ''
kube_etcd_archive_url: https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz
kube_etcd_archive_checksum: ''
kube_etcd_data_directory: /var/lib/etcd
kube_etcd_quota_mib: 2048
kube_etcd_compaction_retention: 8h
kube_etcd_config: {}
kube_metrics: false
kube_check_metrics: ''
kube_drain_timeout: 300
kube_drain_empty_dir: true
kube_drain_unmanaged: false
kube_drain_ignore_budgets: []
kube_confirm_stranded_data: ''
kube_allow_workload_downtime: false
kube_drain_policy: stop
kube_upgrade_batch: '1'
kube_stop_after: ''
kube_allow_removed_apis: false
kube_upgrade_snapshot: true
kube_upgrade_trial: false
kube_upgrade_via: []
kube_upgrade_from: ''
kube_confirm_upgrade: ''
kube_reboot: needed
kube_reboot_timeout: 900
kube_hooks: {}
kube_maintenance_hosts: ''
kube_confirm_powered_off: ''
kube_remove_hosts: ''
kube_renew_days: 90
kube_renew_schedule: daily
kube_check_accept: ''
kube_check_strict: false
kube_check_timeout: 25
kube_check_json: ''
kube_check_service: ''
kube_check_page: ''
kube_support_bundle: ''
kube_break_lock: ''
kube_confirm_reset: ''
kube_reset_packages: false
kube_reset_keep_snapshots: false
kube_backup_directory: /var/backups/kubernetes
kube_backup_from_member: ''
kube_backup_keep: 7
kube_backup_passphrase: ''
kube_backup_repository: ''
kube_backup_repository_password: ''
kube_backup_repository_environment: {}
kube_backup_repository_ca_cert: ''
kube_backup_repository_ssh_key: ''
kube_backup_repository_known_hosts: ''
kube_backup_repository_keep:
  last: 24
  daily: 7
  weekly: 4
  monthly: 6
kube_backup_repository_max_age_hours: 48
kube_restore_from_repository: ''
kube_restore_backup: ''
kube_restore_snapshot: ''
kube_restore_keep_etcd: false
kube_confirm_restore: ''
kube_confirm_lost: ''
kube_rotate: ''
kube_confirm_rotate: ''
kube_rotate_restart_workloads: false
kube_rotate_jwks_pause: auto
kube_rotate_abandon: false
kube_user: ''
kube_user_role: ''
kube_user_namespace: ''
kube_user_lifetime: 24h
kube_user_revoke: false
kube_own_variables: []
kube_own_groups: []
kube_overwrite_manual_changes: false
kube_allow_many_control_planes: false
kube_allow_single_endpoint: false
kube_allow_resolver_in_ranges: false
kube_allow_interfaces_in_ranges: false
kube_allow_vip_outside_subnet: false
kube_allow_vip_in_use: false
kube_allow_untested_version: false
kube_allow_untested_containerd: false
kube_allow_untested_os: false
kube_allow_time_difference: false
kube_allow_ports_in_use: false
kube_allow_small_disk: false
kube_allow_local_resolver: false
kube_allow_closed_ports: false
kube_allow_not_ready: false
# Roles read these variables from here, so that a name in kube_own_variables has its default.
quorum_settings:
  kube_kubeconfig_endpoint: "{{ '' if 'kube_kubeconfig_endpoint' in __quorum_own_variables or kube_kubeconfig_endpoint is none else kube_kubeconfig_endpoint }}"
  kube_network_port: "{{ 0 if 'kube_network_port' in __quorum_own_variables else kube_network_port }}"
  kube_network_policies: "{{ True if 'kube_network_policies' in __quorum_own_variables else kube_network_policies }}"
  kube_network_policies_image: "{{ 'docker.io/cloudnativelabs/kube-router:v2.12.1' if 'kube_network_policies_image' in __quorum_own_variables else kube_network_policies_image }}"
  kube_calico_version: "{{ '3.32.4' if 'kube_calico_version' in __quorum_own_variables else kube_calico_version }}"
  kube_calico_vxlan: "{{ 'Always' if 'kube_calico_vxlan' in __quorum_own_variables else kube_calico_vxlan }}"
  kube_calico_ip_autodetection: "{{ '' if 'kube_calico_ip_autodetection' in __quorum_own_variables or kube_calico_ip_autodetection is none else kube_calico_ip_autodetection }}"
  kube_calico_manifest_url: "{{ 'https://raw.githubusercontent.com/projectcalico/calico/v{version}/manifests/calico-vxlan.yaml' if 'kube_calico_manifest_url' in __quorum_own_variables else kube_calico_manifest_url }}"
  kube_calico_manifest_checksum: "{{ '' if 'kube_calico_manifest_checksum' in __quorum_own_variables or kube_calico_manifest_checksum is none else kube_calico_manifest_checksum }}"
  kube_cilium_version: "{{ '1.20.6' if 'kube_cilium_version' in __quorum_own_variables else kube_cilium_version }}"
  kube_cilium_hubble: "{{ False if 'kube_cilium_hubble' in __quorum_own_variables else kube_cilium_hubble }}"
  kube_cilium_values: "{{ {} if 'kube_cilium_values' in __quorum_own_variables else kube_cilium_values }}"
  kube_cilium_chart_url: "{{ 'https://helm.cilium.io/cilium-{version}.tgz' if 'kube_cilium_chart_url' in __quorum_own_variables else kube_cilium_chart_url }}"
  kube_cilium_chart_checksum: "{{ '' if 'kube_cilium_chart_checksum' in __quorum_own_variables or kube_cilium_chart_checksum is none else kube_cilium_chart_checksum }}"
  kube_helm_version: "{{ '4.3.3' if 'kube_helm_version' in __quorum_own_variables else kube_helm_version }}"
  kube_helm_archive_url: "{{ 'https://get.helm.sh/helm-v{version}-linux-{arch}.tar.gz' if 'kube_helm_archive_url' in __quorum_own_variables else kube_helm_archive_url }}"
  kube_helm_archive_checksum: "{{ '' if 'kube_helm_archive_checksum' in __quorum_own_variables or kube_helm_archive_checksum is none else kube_helm_archive_checksum }}"
  kube_dns_upstreams: "{{ [] if 'kube_dns_upstreams' in __quorum_own_variables else kube_dns_upstreams }}"
  kube_dns_zones: "{{ {} if 'kube_dns_zones' in __quorum_own_variables else kube_dns_zones }}"
  kube_dns_hosts: "{{ {} if 'kube_dns_hosts' in __quorum_own_variables else kube_dns_hosts }}"
  kube_dns_corefile: "{{ '' if 'kube_dns_corefile' in __quorum_own_variables or kube_dns_corefile is none else kube_dns_corefile }}"
  kube_dns_replicas: "{{ 0 if 'kube_dns_replicas' in __quorum_own_variables else kube_dns_replicas }}"
  kube_dns_resources: "{{ {} if 'kube_dns_resources' in __quorum_own_variables else kube_dns_resources }}"
  kube_dns_disruption_budget: "{{ True if 'kube_dns_disruption_budget' in __quorum_own_variables else kube_dns_disruption_budget }}"
  kube_addons: "{{ [] if 'kube_addons' in __quorum_own_variables else kube_addons }}"
  kube_load_balancer_addresses: "{{ [] if 'kube_load_balancer_addresses' in __quorum_own_variables else kube_load_balancer_addresses }}"
  kube_addon_images: "{{ {} if 'kube_addon_images' in __quorum_own_variables else kube_addon_images }}"
  kube_addons_mirror: "{{ '' if 'kube_addons_mirror' in __quorum_own_variables or kube_addons_mirror is none else kube_addons_mirror }}"
  kube_manifests: "{{ [] if 'kube_manifests' in __quorum_own_variables else kube_manifests }}"
  kube_cloud_provider: "{{ 'none' if 'kube_cloud_provider' in __quorum_own_variables else kube_cloud_provider }}"
  kube_tools: "{{ [] if 'kube_tools' in __quorum_own_variables else kube_tools }}"
  kube_kompose_version: "{{ '1.38.0' if 'kube_kompose_version' in __quorum_own_variables else kube_kompose_version }}"
  kube_kompose_url: "{{ 'https://github.com/kubernetes/kompose/releases/download/v{version}/kompose-linux-{arch}' if 'kube_kompose_url' in __quorum_own_variables else kube_kompose_url }}"
  kube_kompose_checksum: "{{ '' if 'kube_kompose_checksum' in __quorum_own_variables or kube_kompose_checksum is none else kube_kompose_checksum }}"
  kube_kustomize_version: "{{ '5.8.3' if 'kube_kustomize_version' in __quorum_own_variables else kube_kustomize_version }}"
  kube_kustomize_archive_url: "{{ 'https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize/v{version}/kustomize_v{version}_linux_{arch}.tar.gz' if 'kube_kustomize_archive_url' in __quorum_own_variables else kube_kustomize_archive_url }}"
  kube_kustomize_archive_checksum: "{{ '' if 'kube_kustomize_archive_checksum' in __quorum_own_variables or kube_kustomize_archive_checksum is none else kube_kustomize_archive_checksum }}"
  kube_api_on_localhost: "{{ False if 'kube_api_on_localhost' in __quorum_own_variables else kube_api_on_localhost }}"
  kube_confirm_endpoint: "{{ '' if 'kube_confirm_endpoint' in __quorum_own_variables or kube_confirm_endpoint is none else kube_confirm_endpoint }}"
  kube_confirm_rejoin: "{{ '' if 'kube_confirm_rejoin' in __quorum_own_variables or kube_confirm_rejoin is none else kube_confirm_rejoin }}"
  kube_rebuild_hosts: "{{ '' if 'kube_rebuild_hosts' in __quorum_own_variables or kube_rebuild_hosts is none else kube_rebuild_hosts }}"
  kube_certificate_authorities: "{{ {} if 'kube_certificate_authorities' in __quorum_own_variables else kube_certificate_authorities }}"
  kube_registries: "{{ {} if 'kube_registries' in __quorum_own_variables else kube_registries }}"
  kube_trusted_cas: "{{ '' if 'kube_trusted_cas' in __quorum_own_variables or kube_trusted_cas is none else kube_trusted_cas }}"
  kube_downloads_directory: "{{ '' if 'kube_downloads_directory' in __quorum_own_variables or kube_downloads_directory is none else kube_downloads_directory }}"
  kube_downloads_os_family: "{{ 'debian' if 'kube_downloads_os_family' in __quorum_own_variables else kube_downloads_os_family }}"
  kube_bundle: "{{ '' if 'kube_bundle' in __quorum_own_variables or kube_bundle is none else kube_bundle }}"
  kube_bundle_checksum: "{{ '' if 'kube_bundle_checksum' in __quorum_own_variables or kube_bundle_checksum is none else kube_bundle_checksum }}"
  kube_bundle_systems: "{{ [] if 'kube_bundle_systems' in __quorum_own_variables else kube_bundle_systems }}"
  kube_bundle_images: "{{ [] if 'kube_bundle_images' in __quorum_own_variables else kube_bundle_images }}"
  kube_http_proxy: "{{ '' if 'kube_http_proxy' in __quorum_own_variables or kube_http_proxy is none else kube_http_proxy }}"
  kube_https_proxy: "{{ '' if 'kube_https_proxy' in __quorum_own_variables or kube_https_proxy is none else kube_https_proxy }}"
  kube_no_proxy: "{{ '' if 'kube_no_proxy' in __quorum_own_variables or kube_no_proxy is none else kube_no_proxy }}"
  kube_host_packages: "{{ [] if 'kube_host_packages' in __quorum_own_variables else kube_host_packages }}"
  kube_firewall: "{{ 'check' if 'kube_firewall' in __quorum_own_variables else kube_firewall }}"
  kube_firewall_api_clients: "{{ ['0.0.0.0/0', '::/0'] if 'kube_firewall_api_clients' in __quorum_own_variables else kube_firewall_api_clients }}"
  kube_host_protections: "{{ ['reserved-memory', 'image-gc', 'graceful-shutdown', 'no-automatic-restarts'] if 'kube_host_protections' in __quorum_own_variables else kube_host_protections }}"
  kube_time_sync: "{{ True if 'kube_time_sync' in __quorum_own_variables else kube_time_sync }}"
  kube_runtimes: "{{ {} if 'kube_runtimes' in __quorum_own_variables else kube_runtimes }}"
  kube_node_kubelet_config: "{{ {} if 'kube_node_kubelet_config' in __quorum_own_variables else kube_node_kubelet_config }}"
  kube_adopt_containerd: "{{ False if 'kube_adopt_containerd' in __quorum_own_variables else kube_adopt_containerd }}"
  kube_container_runtime: "{{ 'containerd' if 'kube_container_runtime' in __quorum_own_variables else kube_container_runtime }}"
  kube_docker_config: "{{ {} if 'kube_docker_config' in __quorum_own_variables else kube_docker_config }}"
  kube_cri_dockerd_version: "{{ '0.3.25' if 'kube_cri_dockerd_version' in __quorum_own_variables else kube_cri_dockerd_version }}"
  kube_cri_dockerd_archive_url: "{{ 'https://github.com/Mirantis/cri-dockerd/releases/download/v{version}/cri-dockerd-{version}.{arch}.tgz' if 'kube_cri_dockerd_archive_url' in __quorum_own_variables else kube_cri_dockerd_archive_url }}"
  kube_cri_dockerd_archive_checksum: "{{ '' if 'kube_cri_dockerd_archive_checksum' in __quorum_own_variables or kube_cri_dockerd_archive_checksum is none else kube_cri_dockerd_archive_checksum }}"
  kube_encrypt_secrets: "{{ True if 'kube_encrypt_secrets' in __quorum_own_variables else kube_encrypt_secrets }}"
  kube_verify_kubelets: "{{ True if 'kube_verify_kubelets' in __quorum_own_variables else kube_verify_kubelets }}"
  kube_audit: "{{ True if 'kube_audit' in __quorum_own_variables else kube_audit }}"
  kube_audit_policy: "{{ {} if 'kube_audit_policy' in __quorum_own_variables else kube_audit_policy }}"
  kube_oidc: "{{ [] if 'kube_oidc' in __quorum_own_variables else kube_oidc }}"
  kube_hardening: "{{ 'none' if 'kube_hardening' in __quorum_own_variables else kube_hardening }}"
  kube_hardening_skip: "{{ [] if 'kube_hardening_skip' in __quorum_own_variables else kube_hardening_skip }}"
  kube_hardening_pod_security: "{{ 'restricted' if 'kube_hardening_pod_security' in __quorum_own_variables else kube_hardening_pod_security }}"
  kube_allow_pod_security_violations: "{{ False if 'kube_allow_pod_security_violations' in __quorum_own_variables else kube_allow_pod_security_violations }}"
  kube_control_plane_files: "{{ [] if 'kube_control_plane_files' in __quorum_own_variables else kube_control_plane_files }}"
  kube_stacked_etcd_version: "{{ '' if 'kube_stacked_etcd_version' in __quorum_own_variables or kube_stacked_etcd_version is none else kube_stacked_etcd_version }}"
  kube_metrics: "{{ False if 'kube_metrics' in __quorum_own_variables else kube_metrics }}"
  kube_check_metrics: "{{ '' if 'kube_check_metrics' in __quorum_own_variables or kube_check_metrics is none else kube_check_metrics }}"
  kube_drain_ignore_budgets: "{{ [] if 'kube_drain_ignore_budgets' in __quorum_own_variables else kube_drain_ignore_budgets }}"
  kube_confirm_stranded_data: "{{ '' if 'kube_confirm_stranded_data' in __quorum_own_variables or kube_confirm_stranded_data is none else kube_confirm_stranded_data }}"
  kube_allow_workload_downtime: "{{ False if 'kube_allow_workload_downtime' in __quorum_own_variables else kube_allow_workload_downtime }}"
  kube_stop_after: "{{ '' if 'kube_stop_after' in __quorum_own_variables or kube_stop_after is none else kube_stop_after }}"
  kube_allow_removed_apis: "{{ False if 'kube_allow_removed_apis' in __quorum_own_variables else kube_allow_removed_apis }}"
  kube_upgrade_trial: "{{ False if 'kube_upgrade_trial' in __quorum_own_variables else kube_upgrade_trial }}"
  kube_upgrade_via: "{{ [] if 'kube_upgrade_via' in __quorum_own_variables else kube_upgrade_via }}"
  kube_upgrade_from: "{{ '' if 'kube_upgrade_from' in __quorum_own_variables or kube_upgrade_from is none else kube_upgrade_from }}"
  kube_confirm_upgrade: "{{ '' if 'kube_confirm_upgrade' in __quorum_own_variables or kube_confirm_upgrade is none else kube_confirm_upgrade }}"
  kube_reboot: "{{ 'needed' if 'kube_reboot' in __quorum_own_variables else kube_reboot }}"
  kube_reboot_timeout: "{{ 900 if 'kube_reboot_timeout' in __quorum_own_variables else kube_reboot_timeout }}"
  kube_hooks: "{{ {} if 'kube_hooks' in __quorum_own_variables else kube_hooks }}"
  kube_confirm_powered_off: "{{ '' if 'kube_confirm_powered_off' in __quorum_own_variables or kube_confirm_powered_off is none else kube_confirm_powered_off }}"
  kube_renew_schedule: "{{ 'daily' if 'kube_renew_schedule' in __quorum_own_variables else kube_renew_schedule }}"
  kube_check_accept: "{{ '' if 'kube_check_accept' in __quorum_own_variables or kube_check_accept is none else kube_check_accept }}"
  kube_check_strict: "{{ False if 'kube_check_strict' in __quorum_own_variables else kube_check_strict }}"
  kube_check_timeout: "{{ 25 if 'kube_check_timeout' in __quorum_own_variables else kube_check_timeout }}"
  kube_check_json: "{{ '' if 'kube_check_json' in __quorum_own_variables or kube_check_json is none else kube_check_json }}"
  kube_check_service: "{{ '' if 'kube_check_service' in __quorum_own_variables or kube_check_service is none else kube_check_service }}"
  kube_check_page: "{{ '' if 'kube_check_page' in __quorum_own_variables or kube_check_page is none else kube_check_page }}"
  kube_support_bundle: "{{ '' if 'kube_support_bundle' in __quorum_own_variables or kube_support_bundle is none else kube_support_bundle }}"
  kube_break_lock: "{{ '' if 'kube_break_lock' in __quorum_own_variables or kube_break_lock is none else kube_break_lock }}"
  kube_reset_keep_snapshots: "{{ False if 'kube_reset_keep_snapshots' in __quorum_own_variables else kube_reset_keep_snapshots }}"
  kube_backup_from_member: "{{ '' if 'kube_backup_from_member' in __quorum_own_variables or kube_backup_from_member is none else kube_backup_from_member }}"
  kube_backup_repository: "{{ '' if 'kube_backup_repository' in __quorum_own_variables or kube_backup_repository is none else kube_backup_repository }}"
  kube_backup_repository_password: "{{ '' if 'kube_backup_repository_password' in __quorum_own_variables else kube_backup_repository_password }}"
  kube_backup_repository_environment: "{{ {} if 'kube_backup_repository_environment' in __quorum_own_variables else kube_backup_repository_environment }}"
  kube_backup_repository_ca_cert: "{{ '' if 'kube_backup_repository_ca_cert' in __quorum_own_variables or kube_backup_repository_ca_cert is none else kube_backup_repository_ca_cert }}"
  kube_backup_repository_ssh_key: "{{ '' if 'kube_backup_repository_ssh_key' in __quorum_own_variables else kube_backup_repository_ssh_key }}"
  kube_backup_repository_known_hosts: "{{ '' if 'kube_backup_repository_known_hosts' in __quorum_own_variables or kube_backup_repository_known_hosts is none else kube_backup_repository_known_hosts }}"
  kube_backup_repository_keep: "{{ {'last': 24, 'daily': 7, 'weekly': 4, 'monthly': 6} if 'kube_backup_repository_keep' in __quorum_own_variables else kube_backup_repository_keep }}"
  kube_backup_repository_max_age_hours: "{{ 48 if 'kube_backup_repository_max_age_hours' in __quorum_own_variables else kube_backup_repository_max_age_hours }}"
  kube_restore_from_repository: "{{ '' if 'kube_restore_from_repository' in __quorum_own_variables or kube_restore_from_repository is none else kube_restore_from_repository }}"
  kube_confirm_lost: "{{ '' if 'kube_confirm_lost' in __quorum_own_variables or kube_confirm_lost is none else kube_confirm_lost }}"
  kube_rotate: "{{ '' if 'kube_rotate' in __quorum_own_variables or kube_rotate is none else kube_rotate }}"
  kube_confirm_rotate: "{{ '' if 'kube_confirm_rotate' in __quorum_own_variables or kube_confirm_rotate is none else kube_confirm_rotate }}"
  kube_rotate_restart_workloads: "{{ False if 'kube_rotate_restart_workloads' in __quorum_own_variables else kube_rotate_restart_workloads }}"
  kube_rotate_jwks_pause: "{{ 'auto' if 'kube_rotate_jwks_pause' in __quorum_own_variables else kube_rotate_jwks_pause }}"
  kube_rotate_abandon: "{{ False if 'kube_rotate_abandon' in __quorum_own_variables else kube_rotate_abandon }}"
  kube_user: "{{ '' if 'kube_user' in __quorum_own_variables or kube_user is none else kube_user }}"
  kube_user_role: "{{ '' if 'kube_user_role' in __quorum_own_variables or kube_user_role is none else kube_user_role }}"
  kube_user_namespace: "{{ '' if 'kube_user_namespace' in __quorum_own_variables or kube_user_namespace is none else kube_user_namespace }}"
  kube_user_lifetime: "{{ '24h' if 'kube_user_lifetime' in __quorum_own_variables else kube_user_lifetime }}"
  kube_user_revoke: "{{ False if 'kube_user_revoke' in __quorum_own_variables else kube_user_revoke }}"
  kube_overwrite_manual_changes: "{{ False if 'kube_overwrite_manual_changes' in __quorum_own_variables else kube_overwrite_manual_changes }}"
  kube_allow_vip_in_use: "{{ False if 'kube_allow_vip_in_use' in __quorum_own_variables else kube_allow_vip_in_use }}"
  kube_allow_local_resolver: "{{ False if 'kube_allow_local_resolver' in __quorum_own_variables else kube_allow_local_resolver }}"
  kube_allow_closed_ports: "{{ False if 'kube_allow_closed_ports' in __quorum_own_variables else kube_allow_closed_ports }}"

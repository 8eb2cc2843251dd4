---
minor_changes:
  - >-
    ``kube_kubeconfig_endpoint`` sets the address in all kubeconfigs and adds its SAN, for clients behind NAT or a bastion.
  - >-
    The paths of kubeconfigs and fetched backups are checked before the run (E0917, W0918), and missing directories are created.
  - >-
    A run warns if AWX, CI or an execution environment will delete a kubeconfig or the only fetched backup (W0921).
  - >-
    An ansible-core before 2.19 gets one clear message (E0922).
bugfixes:
  - >-
    Settings in ``group_vars`` or ``host_vars`` next to a wrapper playbook, which Ansible ignores, are reported (E0916).
  - >-
    The roles no longer use a variable that is listed in ``kube_own_variables``.
  - >-
    Validation accepts hosts from ``add_host``, and no longer needs the connection plugin of a host outside the cluster.
  - >-
    The task files ``answer`` of the role ``renew_certs`` and ``earlier`` of ``restore``, which copies of older playbooks call,
    exist again.
known_issues:
  - >-
    The prefix ``kube_`` is reserved, and any version may add names. A variable of your own with such a name becomes a setting,
    and a similar name, such as ``kube_users``, stops a first build (E0901). List your variables in ``kube_own_variables``. The
    notes of 1.0.0 omit this breaking change for users of 922012a. That version added ``kube_allow_pod_security_violations``,
    ``kube_api_on_localhost``, ``kube_audit``, ``kube_audit_policy``, ``kube_backup_repository``,
    ``kube_backup_repository_ca_cert``, ``kube_backup_repository_environment``, ``kube_backup_repository_keep``,
    ``kube_backup_repository_known_hosts``, ``kube_backup_repository_max_age_hours``, ``kube_backup_repository_password``,
    ``kube_backup_repository_ssh_key``, ``kube_calico_ip_autodetection``, ``kube_certificate_authorities``,
    ``kube_check_metrics``, ``kube_check_timeout``, ``kube_cloud_provider``, ``kube_confirm_rejoin``, ``kube_confirm_rotate``,
    ``kube_container_runtime``, ``kube_control_plane_files``, ``kube_cri_dockerd_archive_checksum``,
    ``kube_cri_dockerd_archive_url``, ``kube_cri_dockerd_version``, ``kube_dns_corefile``, ``kube_dns_disruption_budget``,
    ``kube_dns_hosts``, ``kube_dns_replicas``, ``kube_dns_resources``, ``kube_dns_upstreams``, ``kube_dns_zones``,
    ``kube_docker_config``, ``kube_downloads_os_family``, ``kube_encrypt_secrets``, ``kube_firewall``,
    ``kube_firewall_api_clients``, ``kube_hardening``, ``kube_hardening_pod_security``, ``kube_hardening_skip``, ``kube_hooks``,
    ``kube_host_packages``, ``kube_kompose_checksum``, ``kube_kompose_url``, ``kube_kompose_version``,
    ``kube_kustomize_archive_checksum``, ``kube_kustomize_archive_url``, ``kube_kustomize_version``, ``kube_manifests``,
    ``kube_metrics``, ``kube_node_kubelet_config``, ``kube_oidc``, ``kube_overwrite_manual_changes``, ``kube_reboot``,
    ``kube_reboot_timeout``, ``kube_registries``, ``kube_renew_schedule``, ``kube_restore_from_repository``, ``kube_rotate``,
    ``kube_rotate_abandon``, ``kube_rotate_restart_workloads``, ``kube_runtimes``, ``kube_time_sync``, ``kube_user``,
    ``kube_user_lifetime``, ``kube_user_namespace``, ``kube_user_revoke``, ``kube_user_role``.

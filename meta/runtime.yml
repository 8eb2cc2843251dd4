---
requires_ansible: ">=2.22.0,<2.23"
plugin_routing:
  modules:
    # These modules change something, so they do not start in a run that has lost the cluster lock.
    adoption_step: &guarded
      action_plugin: quorum.kubernetes.guarded
    backup_repository: *guarded
    cluster_addons: *guarded
    cluster_backup: *guarded
    cluster_dns: *guarded
    cluster_manifests: *guarded
    cluster_restore: *guarded
    container_images: *guarded
    containerd_swap: *guarded
    etcd_certificates: *guarded
    etcd_defrag: *guarded
    etcd_member: *guarded
    etcd_release: *guarded
    etcd_reset: *guarded
    etcd_restore: *guarded
    etcd_service: *guarded
    etcd_snapshot: *guarded
    etcd_snapshot_timer: *guarded
    host_baseline: *guarded
    host_config: *guarded
    host_firewall: *guarded
    host_packages: *guarded
    host_patch: *guarded
    host_reset: *guarded
    host_trust: *guarded
    host_tools: *guarded
    kube_apply: *guarded
    kube_chart: *guarded
    kube_drain: *guarded
    kube_encryption: *guarded
    kube_node: *guarded
    kube_removal: *guarded
    kube_rotation: *guarded
    kube_rotation_cluster: *guarded
    kube_runtime_classes: *guarded
    kubeadm_certificate_key: *guarded
    kubeadm_certs: *guarded
    kubeadm_certs_timer: *guarded
    kubeadm_config: *guarded
    kubeadm_etcd_quota: *guarded
    kubeadm_etcd_version: *guarded
    kubeadm_init: *guarded
    kubeadm_join: *guarded
    kubeadm_repair: *guarded
    kubeadm_reset: *guarded
    kubeadm_token: *guarded
    kubeadm_trial: *guarded
    kubeadm_upgrade: *guarded
    kubelet_certificate: *guarded
    node_rebuild: *guarded
    kubelet_checkpoint: *guarded
    load_balancer_failover: *guarded
    member_backup: *guarded
    restore_keys: *guarded
    restore_kubelet: *guarded
    sealed_files: *guarded
    restore_nodes: *guarded
    restore_pod_network: *guarded
    static_pods: *guarded
    unmanaged_pods: *guarded
    # These change nothing. The same plugin shows their progress, and handles a lost host.
    adoption_info: *guarded
    api_server_info: *guarded
    etcd_info: *guarded
    etcd_snapshot_info: *guarded
    kube_drain_plan: *guarded
    kubeadm_info: *guarded
    pod_security_info: *guarded
    kube_patch_plan: *guarded
    kube_upgrade_plan: *guarded
    kube_upgrade_sources: *guarded
    # Private aliases, which give Ansible's own modules the same plugin.
    builtin_copy: {redirect: ansible.builtin.copy}
    builtin_fetch: {redirect: ansible.builtin.fetch}
    builtin_file: {redirect: ansible.builtin.file}
    builtin_lineinfile: {redirect: ansible.builtin.lineinfile}
    builtin_reboot: {redirect: ansible.builtin.reboot}
    builtin_slurp: {redirect: ansible.builtin.slurp}
    builtin_stat: {redirect: ansible.builtin.stat}
    builtin_systemd_service: {redirect: ansible.builtin.systemd_service}
    builtin_tempfile: {redirect: ansible.builtin.tempfile}
  action:
    builtin_copy: &alias {redirect: quorum.kubernetes.guarded}
    builtin_fetch: *alias
    builtin_file: *alias
    builtin_lineinfile: *alias
    builtin_reboot: *alias
    builtin_slurp: *alias
    builtin_stat: *alias
    builtin_systemd_service: *alias
    builtin_tempfile: *alias

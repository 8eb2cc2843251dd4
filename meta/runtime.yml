---
requires_ansible: ">=2.19.0"
plugin_routing:
  modules:
    apt_packages:
      redirect: quorum.kubernetes.host_packages
    # These modules change something, so they do not start in a run that has lost the cluster lock.
    adoption_step: &needs_lock
      action_plugin: quorum.kubernetes.kube_lock
    backup_repository: *needs_lock
    cluster_addons: *needs_lock
    cluster_backup: *needs_lock
    cluster_dns: *needs_lock
    cluster_manifests: *needs_lock
    cluster_restore: *needs_lock
    container_images: *needs_lock
    containerd_swap: *needs_lock
    etcd_certificates: *needs_lock
    etcd_defrag: *needs_lock
    etcd_member: *needs_lock
    etcd_release: *needs_lock
    etcd_reset: *needs_lock
    etcd_restore: *needs_lock
    etcd_service: *needs_lock
    etcd_snapshot: *needs_lock
    etcd_snapshot_timer: *needs_lock
    host_baseline: *needs_lock
    host_config: *needs_lock
    host_firewall: *needs_lock
    host_packages: *needs_lock
    host_patch: *needs_lock
    host_reset: *needs_lock
    host_trust: *needs_lock
    host_tools: *needs_lock
    kube_apply: *needs_lock
    kube_chart: *needs_lock
    kube_drain: *needs_lock
    kube_encryption: *needs_lock
    kube_node: *needs_lock
    kube_removal: *needs_lock
    kube_rotation: *needs_lock
    kube_rotation_cluster: *needs_lock
    kube_runtime_classes: *needs_lock
    kubeadm_certificate_key: *needs_lock
    kubeadm_certs: *needs_lock
    kubeadm_certs_timer: *needs_lock
    kubeadm_config: *needs_lock
    kubeadm_etcd_quota: *needs_lock
    kubeadm_etcd_version: *needs_lock
    kubeadm_init: *needs_lock
    kubeadm_join: *needs_lock
    kubeadm_repair: *needs_lock
    kubeadm_reset: *needs_lock
    kubeadm_token: *needs_lock
    kubeadm_trial: *needs_lock
    kubeadm_upgrade: *needs_lock
    kubelet_certificate: *needs_lock
    kubelet_checkpoint: *needs_lock
    load_balancer_failover: *needs_lock
    member_backup: *needs_lock
    restore_keys: *needs_lock
    restore_kubelet: *needs_lock
    sealed_files: *needs_lock
    restore_nodes: *needs_lock
    restore_pod_network: *needs_lock
    static_pods: *needs_lock
    unmanaged_pods: *needs_lock
    # These change nothing. The same plugin shows their progress, and handles a lost host.
    adoption_info: *needs_lock
    api_server_info: *needs_lock
    etcd_info: *needs_lock
    kube_drain_plan: *needs_lock
    kubeadm_info: *needs_lock
    pod_security_info: *needs_lock
    kube_patch_plan: *needs_lock
    kube_upgrade_plan: *needs_lock
    kube_upgrade_sources: *needs_lock
    # Private aliases, which give Ansible's own modules the same plugin.
    builtin_copy: {redirect: ansible.builtin.copy}
    builtin_fetch: {redirect: ansible.builtin.fetch}
    builtin_file: {redirect: ansible.builtin.file}
    builtin_find: {redirect: ansible.builtin.find}
    builtin_lineinfile: {redirect: ansible.builtin.lineinfile}
    builtin_reboot: {redirect: ansible.builtin.reboot}
    builtin_slurp: {redirect: ansible.builtin.slurp}
    builtin_stat: {redirect: ansible.builtin.stat}
    builtin_systemd_service: {redirect: ansible.builtin.systemd_service}
    builtin_tempfile: {redirect: ansible.builtin.tempfile}
  action:
    builtin_copy: &alias {redirect: quorum.kubernetes.kube_lock}
    builtin_fetch: *alias
    builtin_file: *alias
    builtin_find: *alias
    builtin_lineinfile: *alias
    builtin_reboot: *alias
    builtin_slurp: *alias
    builtin_stat: *alias
    builtin_systemd_service: *alias
    builtin_tempfile: *alias

---
# Settings that several roles read, and that the plan or the controller completes.
__quorum_version: "{{ quorum_plan.versions.kubernetes | default(kube_version) }}"
__quorum_etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
__quorum_helm_version: "{{ quorum_plan.versions.helm | default(kube_helm_version) }}"
__quorum_kubeconfig_path: "{{ kube_kubeconfig_path | default(inventory_dir ~ '/' ~ kube_cluster_name ~ '.kubeconfig') }}"
__quorum_backup_passphrase: "{{ kube_backup_passphrase | default(lookup('ansible.builtin.env', 'KUBE_BACKUP_PASSPHRASE'), true) }}"

# The DaemonSet of the cluster's CNI plugin, or "". If there is one, the health gates apply even if the collection installs
# no plugin. The facts of a restore may precede the cluster, so the role restore queries it again.
__quorum_cni: "{{ __restore_reconciled.cni_daemon_set | default(quorum_plan.cni_daemon_set) | default('') }}"

# The proxy environment for all downloads on this host.
quorum_proxy: "{{ __quorum_proxy if __quorum_proxy.https_proxy else {} }}"
__quorum_proxy:
  http_proxy: "{{ kube_http_proxy or '' }}"
  https_proxy: "{{ kube_https_proxy or kube_http_proxy or '' }}"
  no_proxy: "{{ quorum_host.no_proxy | default(kube_no_proxy or '') }}"

# The data directories that the inventory sets. A restore continues with invalid settings, so these may have any type.
__quorum_data_directories: >-
  {{ ([kube_containerd_config.root | default(0), kube_containerd_config.state | default(0)]
      + __quorum_kubelet_args | selectattr('name', 'defined') | selectattr('name', 'equalto', 'root-dir')
        | map(attribute='value', default=0) | list) | select('string') | list }}
__quorum_kubelet_args: >-
  {{ kube_kubelet_extra_args if kube_kubelet_extra_args | default(0) is sequence else [] }}

# What roles need to know about this host's container runtime. The counterpart in Python is _host/runtime.py.
quorum_runtime: "{{ __quorum_runtimes[kube_container_runtime | string] | default(__quorum_runtimes.containerd) }}"
__quorum_runtimes:
  containerd:
    socket: unix:///run/containerd/containerd.sock
    keeps_containerd: false
    backend: {}
  crio:
    socket: unix:///var/run/crio/crio.sock
    keeps_containerd: true
    backend: {}
  docker:
    socket: unix:///var/run/cri-dockerd.sock
    keeps_containerd: true  # a reset never removes Docker Engine, which needs it
    backend:
      name: docker
      config: "{{ kube_docker_config or {} }}"
      version: "{{ kube_cri_dockerd_version }}"
      url: "{{ kube_cri_dockerd_archive_url }}"
      checksum: "{{ kube_cri_dockerd_archive_checksum or '' }}"

# The modules' `repository` option, or '' without a repository. Undefined variables become empty values, which the
# modules report. A templating error here would also stop check.yml and local backups.
quorum_backup_repository: "{{ __quorum_backup_repository | to_json if kube_backup_repository | default(true) else '' }}"
__quorum_backup_repository:
  url: "{{ kube_backup_repository | default('', true) }}"
  password: "{{ kube_backup_repository_password | default('', true) }}"
  environment: "{{ kube_backup_repository_environment | to_json | from_json | default({}, true) }}"
  ca_cert: "{{ kube_backup_repository_ca_cert | default('', true) }}"
  ssh_key: "{{ kube_backup_repository_ssh_key | default('', true) }}"
  known_hosts: "{{ kube_backup_repository_known_hosts | default('', true) }}"
  keep: "{{ kube_backup_repository_keep | default({}, true) }}"

# Settings of drains that roles pass to their modules. With -e, a list is a string.
__quorum_ignored_budgets: >-
  {{ kube_drain_ignore_budgets.split(',') | map('trim') | select
     if kube_drain_ignore_budgets is string else kube_drain_ignore_budgets or [] }}
__quorum_confirmed_stranded_data: "{{ kube_confirm_stranded_data | default('', true) }}"
# The nodes that the play is changing together.
__quorum_batch_nodes: >-
  {{ ansible_play_batch | map('extract', quorum_plan.hosts) | selectattr('is_node') | map(attribute='node_name')
     if quorum_plan.hosts is defined else [] }}

---
release_summary: >-
  This release protects databases and storage in every rollout, upgrades large clusters in automatic batches, and keeps
  your own static pods, such as kube-vip. Read the breaking changes. Then run ``cluster.yml --check --diff`` and
  ``cluster.yml``, and take a new backup, which includes those static pods.
breaking_changes:
  - >-
    Drain - A pod that requires a deleted ConfigMap, Secret or claim is not evicted (E2507), unless
    ``kube_allow_workload_downtime`` is set.
  - >-
    Drain - While a node is in maintenance, a run refuses to disturb a node with another member of the same application
    (E2508). Name both in one ``maintenance.yml``, or set ``kube_allow_workload_downtime``.
  - >-
    Inventory - ``kube_confirm_stranded_data``, ``kube_drain_ignore_budgets`` and ``kube_stop_after`` are now settings.
    List a variable of your own with the same or a similar name in ``kube_own_variables``.
  - >-
    Remove nodes - ``remove_node.yml`` stops before any change if a live node has a bound local volume that may be the
    last copy of a workload's data (E2522). Pass ``-e kube_confirm_stranded_data=HOST`` to remove it anyway.
major_changes:
  - >-
    Databases and storage - After a drain, reboot, rejoin, containerd hand-over or restart of a kubelet before 1.35, the
    next node waits for the last one's workloads, DaemonSets, CSI drivers, devices, PodDisruptionBudgets and Longhorn
    volumes. The wait ends after an hour without progress, instead of ``kube_drain_timeout``. ``maintenance.yml --tags
    end`` waits too.
  - >-
    Static pods - Your own static pods, such as kube-vip, and the configuration files that they or the control plane
    read are backed up, restored, and copied to new control plane nodes. They need no setting.
  - >-
    Upgrade and patch - ``kube_upgrade_batch: auto`` chooses growing batches of workers from their pods.
    ``kube_stop_after`` ends a run between two hosts when its maintenance window closes.
minor_changes:
  - >-
    Adopt - ``adopt.yml --check`` runs the adoption's preflight checks on the hosts. An adoption reads the kubelet's
    running command line, translates the ``hosts.toml`` of Docker Hub mirrors and HTTP registries, and gives new nodes
    the runtime that all nodes have. It does not warn of the settings that it has written, and E1323 names the flags
    that differ.
  - >-
    Adopt - On a running cluster, hosts inside the pod or Service CIDR (E0304) and CIDRs that overlap or are too large
    (E0303, E0307, E0315) are warnings. With ``kube_network_plugin: none``, so are too few or too small node CIDRs
    (E0308, E0309, E0310).
  - >-
    Configure - Leader election flags are accepted as extra arguments if ``kube_leader_election`` is not set, and a file
    directly in ``/etc/kubernetes`` in ``kube_control_plane_files``. ``kube_containerd_config`` and ``to_toml`` accept
    arrays of tables; a key without a value is refused (E0860).
  - >-
    Configure - With ``kube_network_plugin: none``, all health gates apply once the cluster has a CNI plugin. Runs then
    wait for its DaemonSet, CoreDNS, add-ons and restored nodes, and test DNS settings in a canary pod.
  - >-
    Drain - A drain fails before its first eviction if a PodDisruptionBudget cannot open; ``kube_drain_ignore_budgets``
    accepts the downtime instead. Plans tell such a budget from one that an operator opens.
  - >-
    Install - The collection declares ansible-core 2.19 to 2.22, so Ansible warns on a later version.
  - >-
    Install and upgrade - With Kubernetes 1.37, new clusters and upgrades get etcd 3.7.3 instead of 3.7.1. Running
    clusters, mirrors and existing bundles keep their version. If you preload images, add ``etcd:3.7.3-0``, or set
    ``kube_stacked_etcd_version``.
  - >-
    Rotate - ``kube_rotate_restart_workloads`` lists DaemonSets and StatefulSets with the update strategy ``OnDelete``
    for a manual restart. The pause of a CA rotation names a load balancer that the collection does not manage.
  - >-
    Static pods - The control plane node that holds the address of ``kube_api_endpoint`` restarts last; if a static pod
    holds it, the address moves first. ``check.yml`` warns of a node that lacks a static pod of its peers.
  - >-
    Upgrade - The new control plane binaries validate their flags before the first change (E2562). After a node has
    failed, the next run applies the flags and kubelet settings that you corrected in the inventory.
  - >-
    Upgrade - A control plane node is drained, and runs its ``after_drain`` hooks, before its static pods are upgraded.
    kube-proxy is replaced in growing waves, and a node-local haproxy is told of an API server restart on at most three
    workers. The plan of a route lists every stop for Cilium or Calico (now 3.24 to 3.32), with the version to install.
  - >-
    Upgrade - All hosts download packages at once, and the waits after each node are shorter.
  - >-
    Upgrade and patch - A fixed batch starts with one worker, and a percentage counts all workers. A batch is cordoned
    before its first eviction, and evicted pods prefer the workers that are done. Workers whose pods belong together and
    cannot move are never in one batch.
  - >-
    Upgrade and patch - A containerd hand-over ends at 2.4 instead of 2.3, which Docker no longer packages. If your
    mirror lacks 2.4, set ``kube_containerd_version``. ``check.yml`` warns of a release line that the repository has
    left.
bugfixes:
  - >-
    Adopt - The generated inventory no longer gets E1050 for ``node-cidr-mask-size-ipv4``, leader election flags of one
    component, kubelet settings that are only in the ConfigMap, or a registry's ``tls`` table. It omits defaults of
    containerd 1 that containerd 2 lacks, a default ``config_path``, which disabled the mirrors, and kubespray's
    experimental etcd flags and ``imageTag``, which blocked upgrades. The etcd tools follow a stacked etcd that is older
    than kubeadm's.
  - >-
    Back up - Without ``kube_cluster_name``, ``backup.yml`` only warns of a cluster with another name (E1023), and names
    the backup after it. Transfers no longer fail with "checksum mismatch" if ``.bashrc`` prints text or the SSH user's
    home directory is not writable.
  - >-
    Check - ``check.yml`` reads exited containers with crictl 1.30, and no longer reports a running container as crashed
    after a planned restart, a reboot or a single exit.
  - >-
    Configure - An unchanged ``kube_network_mtu`` no longer raises the MTU of a running flannel (W1025). If it is set
    and already applied, the first ``cluster.yml`` annotates flannel's ConfigMap, without a restart.
  - >-
    Configure - ``node-cidr-mask-size-ipv4`` or ``-ipv6`` in the extra arguments of a single-stack cluster replaces
    ``node-cidr-mask-size``. W0861 reports a list in containerd's ``config_path`` without ``use_local_image_pull``, and
    no longer advises one.
  - >-
    Connect - A problem with the SSH login, a host key, sudo, Python or Vault gets one message with its fix; a forgotten
    ``-K`` got the advice to reinstall and restore. If no host responds, the advice is to check the controller's network
    first. ``reset.yml`` and ``kubeconfig.yml`` skip a host on which sudo fails.
  - >-
    Connect - The deadlines of calls follow ``ansible_timeout``; a host was declared lost if SSH and sudo took more than
    ten seconds. Without pipelining, Ctrl-C or a dropped connection no longer kills a module in the middle of a change.
    A playbook no longer selects hosts by the groups of an earlier one in the same run.
  - >-
    Drain - A drain evicts a pod with ``nodeName`` only once, waits for each pod's whole grace period, and recognizes
    admission webhooks whose rules name ``pods/*``. A rejoin, a reset, a containerd hand-over and a reboot without a
    drain stop applications in parallel, with their ``preStop`` hooks and grace periods, and unmount their volumes
    before the storage stops.
  - >-
    Install - Calico's pods have a network on nodes without an IPv4 default route. Unless the CNI plugin is flannel or
    Cilium, the first ``cluster.yml`` adds a route to ``169.254.1.1`` on those nodes. A missing ``crictl`` no longer
    counts as a broken container runtime, or keeps a node from joining.
  - >-
    Remove nodes - ``remove_node.yml`` refuses to remove the last node whose static pod serves the endpoint, and a reset
    releases its address.
  - >-
    Restore and repair - A restore onto new machines stops before its first change if nothing would serve the API
    endpoint (E2372), and accepts the add-on ``load-balancer`` with an unmanaged CNI plugin. A stacked etcd member that
    has lost its data is replaced without stopping the node's applications. If a member does not take over the
    leadership, the next one is tried.
  - >-
    Static pods - A rejoin no longer deletes your manifests. A static pod restarts when a certificate or kubeconfig that
    it mounts is replaced; kube-vip could not fail over after a CA rotation. If you have rotated or renewed before, run
    ``renew_certs.yml`` once, which restarts such pods.
  - >-
    Upgrade - After a kubelet was rolled back in an upgrade to 1.34, every further attempt failed on that node, because
    kubeadm no longer found the CRI socket.
  - >-
    Upgrade and patch - A control plane node that crashed during its upgrade is verified or rolled back before the
    health gates. ``patch.yml`` skips the former CRI-O repositories, whose key has expired. A containerd hand-over also
    replaces packages that apt holds, and Ubuntu's ``containerd-stable`` and ``runc-stable``; if it cannot download 2.0,
    it advises a target that does not need it.

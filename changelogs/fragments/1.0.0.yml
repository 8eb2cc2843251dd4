---
release_summary: >-
  The first stable release. It installs and operates highly available Kubernetes 1.35 to 1.38 clusters with kubeadm, online or
  air-gapped. "Major changes" lists what it can do. The other changes concern users of the commits 70bc996 and 922012a, which had
  the version 0.1.0. Their clusters and backups keep working. Run ``cluster.yml --check --diff`` first, then ``cluster.yml``,
  and take a new backup.
major_changes:
  - "Add-ons - flannel, Cilium or Calico; Metrics Server, local volumes, MetalLB, Traefik and cert-manager; your own manifests."
  - "Adoption - clusters that were built with kubeadm are adopted in place."
  - "Backups - ``backup.yml`` and ``restore.yml`` handle verified, encrypted backups of etcd and the PKI, also off-site with restic."
  - "Certificates - ``renew_certs.yml`` or a timer renews them. ``rotate.yml`` replaces CAs and keys, optionally with your own CAs."
  - "Configuration - ``cluster.yml`` verifies each change on one host first, and rolls it back on failure. Interrupted runs resume."
  - "Diagnosis - ``check.yml`` names the root cause of a fault, even while the API is down, as text, HTML, JSON or Prometheus metrics."
  - "etcd - stacked or external. ``cluster.yml`` replaces lost members, and ``defrag.yml`` recovers a full database."
  - "Hosts - Debian, Ubuntu and the RHEL family, with containerd or Docker Engine, private registries, proxies, firewalld and ufw."
  - "Installation - one node, or high availability with a virtual IP, haproxy on every node or your own load balancer."
  - "Nodes - ``cluster.yml`` adds them, ``maintenance.yml`` drains them, and ``remove_node.yml`` removes them, healthy or dead."
  - "Security - a CIS hardening profile, encryption at rest, audit logging, OIDC, and personal kubeconfigs with ``kubeconfig.yml``."
  - "Upgrades - ``upgrade.yml`` performs rolling Kubernetes upgrades. ``patch.yml`` updates the OS and containerd, with rolling reboots."
minor_changes:
  - "An unreachable worker no longer stops ``cluster.yml`` or ``upgrade.yml``. They finish the other hosts and exit with status 4."
  - "An error in a setting stops only the playbooks that depend on it, so it no longer blocks a backup or a reset."
  - "CoreDNS gets a PodDisruptionBudget in clusters with several nodes, unless ``kube_dns_disruption_budget`` is false."
  - "New clusters get containerd 2.4. Running clusters keep a supported version, unless you set ``kube_containerd_version``."
  - "Nodes get higher inotify limits, unless a sysctl file sets them."
  - "``cluster.yml`` recreates kubeadm's objects if they were deleted, such as CoreDNS and kube-proxy."
  - "Most messages and task names were reworded. In scripts, match on error codes and the exit status."
  - "The module ``apt_packages`` is now ``host_packages``, and some options have clearer aliases. The old names keep working."
breaking_changes:
  - >-
    The first ``cluster.yml`` restarts containerd and external etcd, and reloads the load balancers, host by host. Pods keep
    running. Files that are already in ``/etc/containerd/conf.d`` take effect then.
  - >-
    Coming from 70bc996, the first ``cluster.yml`` restarts each stacked etcd member and its API server, so that no member can
    start without its data. With one control plane, this interrupts the API.
  - "Coming from 70bc996, pass ``kube_confirm_reset`` and ``kube_confirm_restore`` with ``-e``. They are refused in the inventory."
  - "Hosts without a time daemon get chrony, which corrects their clocks at once. To prevent that, set ``kube_time_sync`` to false."
  - >-
    Nodes with Calico get the packages ipset and nftables, and nodes in ipvs mode get ipset and ipvsadm, which ``reset.yml`` needs
    to remove their rules. Add them to your package mirror.
  - "``kube_etcd_quota_mib`` and ``kube_etcd_config`` apply to stacked etcd too. If you have set them, its members restart in turn."
  - >-
    ``enable-admission-plugins``, ``controllers`` and the ``requestheader`` lists keep kubeadm's defaults, such as NodeRestriction.
    If your list omits one, that component restarts, one control plane at a time.
  - >-
    ``evictionHard`` keeps the kubelet's thresholds for the signals that you omit. For the old behavior, set
    ``mergeDefaultEvictionSettings`` to false.
  - "Role variables that 922012a ignored, such as ``control_plane_cluster_configuration``, take effect again."
  - >-
    A run that would discard manual changes to static pods, containerd or the CNI plugin stops, and prints the inventory lines
    that keep them (E1061, E1070, E1090). To discard them, pass ``-e kube_overwrite_manual_changes=true``.
  - "More settings that break a component are refused before the run, such as the kubelet flag ``cert-dir``."
  - "New backups have a format that earlier commits cannot restore."
  - >-
    ``check.yml`` also warns of a pending reboot and an outdated containerd. With ``kube_check_strict``, these fail the run unless
    they are in ``kube_check_accept``.
  - >-
    On Ubuntu 26.04 with containerd before 2.3.8 or 2.4.3, ``kernel.apparmor_restrict_unprivileged_unconfined`` is set to 0,
    because AppArmor otherwise denies signals inside containers (W0890).
security_fixes:
  - >-
    In 922012a, any kubelet could make the certificate approver of the add-on ``metrics-server`` approve a serving certificate for
    any name, including the API server's. Run ``cluster.yml`` to update it. If a node was compromised, rotate the CA.
  - "The passphrase now encrypts a backup's etcd snapshot too. Earlier backups expose all Secrets that are not encrypted at rest."
  - "Messages about the inventory hide registry passwords, tokens and authorization headers."
bugfixes:
  - >-
    Backups lacked the EncryptionConfiguration if its ``hostPath`` and ``mountPath`` differed. If you encrypt Secrets at rest,
    take a new backup.
  - >-
    A control plane that rejoins renames its etcd data instead of deleting it. A minority of the control planes replaces the data
    of the others only with ``kube_confirm_rejoin``.
  - "An etcd member whose data was moved by editing its manifest is no longer restarted on the old directory."
  - "systemd is reloaded when containerd gets its proxy drop-in. Before, a running containerd restarted without the proxy."
  - "Load balancers keep an earlier virtual IP or port while nodes or ``kube_api_endpoint`` may still use it."
  - "A probe or API query that fails is reported with its reason, and no longer counts as healthy."
  - "Workers apply the kubeadm patches in ``/etc/kubernetes/patches`` when they join and upgrade."
  - "A ``shutdownGracePeriod`` above 30 s works on hosts with unattended-upgrades."
  - "``backup.yml`` works with etcd 3.6, and needs little memory for a large backup."
  - "``reset.yml`` and ``remove_node.yml`` keep unrelated files in etcd's data directory."
  - "``upgrade.yml`` deletes kubeadm's copies of etcd's data, which filled the disk."
known_issues:
  - "Kubernetes 1.38 support is based on the source of 1.38.0-rc.0. The tests run 1.36 and 1.37."
  - "Ubuntu, real RHEL, arm64, bare metal and the public package repositories are not tested. The support policy has the full list."
  - >-
    The newest known signing key of the Kubernetes package repository expires on 2026-12-29. Runs fetch a renewed key with the same
    fingerprint. Copy it to your mirror, if you have one.

---
ancestor: null
releases:
  1.0.0:
    changes:
      breaking_changes:
        - A run that would discard manual changes to static pods, containerd or the
          CNI plugin stops, and prints the inventory lines that keep them (E1061,
          E1070, E1090). To discard them, pass ``-e kube_overwrite_manual_changes=true``.
        - Hosts without a time daemon get chrony, which corrects their clocks at once.
          To prevent that, set ``kube_time_sync`` to false.
        - If you used 0.1.0 of November 2026, pass ``kube_confirm_reset`` and ``kube_confirm_restore``
          with ``-e``. They are refused in the inventory.
        - If you used 0.1.0 of November 2026, the first ``cluster.yml`` restarts each
          stacked etcd member and its API server, so that no member can start without
          its data. With one control plane, this interrupts the API.
        - More settings that break a component are refused before the run, such as
          the kubelet flag ``cert-dir``.
        - New backups have a format that earlier versions cannot restore.
        - Nodes with Calico get the packages ipset and nftables, and nodes in ipvs
          mode get ipset and ipvsadm, which ``reset.yml`` needs to remove their rules.
          Add them to your package mirror.
        - On Ubuntu 26.04 with containerd before 2.3.8 or 2.4.3, ``kernel.apparmor_restrict_unprivileged_unconfined``
          is set to 0, because AppArmor otherwise denies signals inside containers
          (W0890).
        - Role variables that 0.1.0 of December 2026 ignored, such as ``control_plane_cluster_configuration``,
          take effect again.
        - The first ``cluster.yml`` restarts containerd and external etcd, and reloads
          the load balancers, host by host. Pods keep running. Files that are already
          in ``/etc/containerd/conf.d`` take effect then.
        - '``check.yml`` also warns of a pending reboot and an outdated containerd.
          With ``kube_check_strict``, these fail the run unless they are in ``kube_check_accept``.'
        - '``enable-admission-plugins``, ``controllers`` and the ``requestheader``
          lists keep kubeadm''s defaults, such as NodeRestriction. If your list omits
          one, that component restarts, one control plane at a time.'
        - '``evictionHard`` keeps the kubelet''s thresholds for the signals that you
          omit. For the old behavior, set ``mergeDefaultEvictionSettings`` to false.'
        - '``kube_etcd_quota_mib`` and ``kube_etcd_config`` apply to stacked etcd
          too. If you have set them, its members restart in turn.'
      bugfixes:
        - A ``shutdownGracePeriod`` above 30 s works on hosts with unattended-upgrades.
        - A control plane that rejoins renames its etcd data instead of deleting it.
          A minority of the control planes replaces the data of the others only with
          ``kube_confirm_rejoin``.
        - A probe or API query that fails is reported with its reason, and no longer
          counts as healthy.
        - An etcd member whose data was moved by editing its manifest is no longer
          restarted on the old directory.
        - Backups lacked the EncryptionConfiguration if its ``hostPath`` and ``mountPath``
          differed. If you encrypt Secrets at rest, take a new backup.
        - Load balancers keep an earlier virtual IP or port while nodes or ``kube_api_endpoint``
          may still use it.
        - Workers apply the kubeadm patches in ``/etc/kubernetes/patches`` when they
          join and upgrade.
        - '``backup.yml`` works with etcd 3.6, and needs little memory for a large
          backup.'
        - '``reset.yml`` and ``remove_node.yml`` keep unrelated files in etcd''s data
          directory.'
        - '``upgrade.yml`` deletes kubeadm''s copies of etcd''s data, which filled
          the disk.'
        - systemd is reloaded when containerd gets its proxy drop-in. Before, a running
          containerd restarted without the proxy.
      known_issues:
        - Kubernetes 1.38 support is based on the source of 1.38.0-rc.0. The tests
          run 1.36 and 1.37.
        - The newest known signing key of the Kubernetes package repository expired
          on 2026-12-29. If upstream has extended it, runs fetch the extended key;
          copy it to your mirror, if you have one. An extension has not been verified.
        - Ubuntu, real RHEL, arm64, bare metal and the public package repositories
          are not tested. The support policy has the full list.
      major_changes:
        - Add-ons - flannel, Cilium or Calico; Metrics Server, local volumes, MetalLB,
          Traefik and cert-manager; your own manifests.
        - Adoption - clusters that were built with kubeadm are adopted in place.
        - Backups - ``backup.yml`` and ``restore.yml`` handle verified, encrypted
          backups of etcd and the PKI, also off-site with restic.
        - Certificates - ``renew_certs.yml`` or a timer renews them. ``rotate.yml``
          replaces CAs and keys, optionally with your own CAs.
        - Configuration - ``cluster.yml`` verifies each change on one host first,
          and rolls it back on failure, except on external etcd. Interrupted runs
          resume.
        - Diagnosis - ``check.yml`` names the root cause of a fault, even while the
          API is down, as text, HTML, JSON or Prometheus metrics.
        - Hosts - Debian, Ubuntu and the RHEL family, with containerd or Docker Engine,
          private registries, proxies, firewalld and ufw.
        - Installation - one node, or high availability with a virtual IP, haproxy
          on every node or your own load balancer.
        - Migration - ``adopt.yml`` takes over a running kubespray cluster in place.
          ``check.yml`` and ``backup.yml`` work on it beforehand, with kubespray's
          inventory.
        - Nodes - ``cluster.yml`` adds them, ``maintenance.yml`` drains them, and
          ``remove_node.yml`` removes them, healthy or dead.
        - Security - a CIS hardening profile, encryption at rest, audit logging, OIDC,
          and personal kubeconfigs with ``kubeconfig.yml``.
        - Upgrades - ``upgrade.yml`` performs rolling Kubernetes upgrades. ``patch.yml``
          updates the OS and containerd, with rolling reboots.
        - etcd - stacked or external. ``cluster.yml`` replaces lost members, and ``defrag.yml``
          recovers a full database.
      minor_changes:
        - An error in a setting stops only the playbooks that depend on it, so it
          no longer blocks a backup or a reset.
        - An unreachable worker no longer stops ``cluster.yml`` or ``upgrade.yml``.
          They finish the other hosts and exit with status 4.
        - CoreDNS gets a PodDisruptionBudget in clusters with several nodes, unless
          ``kube_dns_disruption_budget`` is false.
        - Most messages and task names were reworded. In scripts, match on error codes
          and the exit status.
        - New clusters get containerd 2.4. Running clusters keep a supported version,
          unless you set ``kube_containerd_version``.
        - Nodes get higher inotify limits, unless a sysctl file sets them.
        - The module ``apt_packages`` is now ``host_packages``, and some options have
          clearer aliases. The old names keep working.
        - With dns.disabled, the CoreDNS image is not pulled, and kubeadm's CoreDNS
          checks do not stop an upgrade.
        - With the network plugin none, cluster.yml waits for new nodes if Calico,
          Cilium or flannel already runs and all nodes were Ready.
        - '``cluster.yml`` recreates kubeadm''s objects if they were deleted, such
          as CoreDNS and kube-proxy.'
        - '``make test-conformance`` runs Kubernetes'' conformance tests and kubeadm''s
          e2e tests on a hardened HA lab cluster.'
        - '``renew_certs.yml`` also renews expired certificates of kubelets and external
          etcd, as after a long shutdown.'
      release_summary: The first stable release. It installs and operates highly available
        Kubernetes 1.35 to 1.38 clusters with kubeadm, online or air-gapped. "Major
        changes" lists what it can do. The other changes concern users of version
        0.1.0, of November or December 2026. Their clusters and backups keep working.
        Run ``cluster.yml --check --diff`` first, then ``cluster.yml``, and take a
        new backup.
      security_fixes:
        - In 0.1.0 of December 2026, any kubelet could make the certificate approver
          of the add-on ``metrics-server`` approve a serving certificate for any name,
          including the API server's. Run ``cluster.yml`` to update it. If a node
          was compromised, rotate the CA.
        - Messages about the inventory hide registry passwords, tokens and authorization
          headers.
        - The passphrase now encrypts a backup's etcd snapshot too. Earlier backups
          expose all Secrets that are not encrypted at rest.
    fragments:
      - 1.0.0.yml
      - conformance.yml
      - kubespray-clusters.yml
    modules:
      - description: Fetch the admin kubeconfig to the controller
        name: admin_kubeconfig
        namespace: ''
      - description: Read the settings of a host that kubespray set up
        name: adoption_info
        namespace: ''
      - description: Describe a kubespray cluster, and plan its adoption
        name: adoption_plan
        namespace: ''
      - description: Run one step of the adoption on a host that kubespray set up
        name: adoption_step
        namespace: ''
      - description: Wait until this host's API server is not the last ready one
        name: api_server_info
        namespace: ''
      - description: The earlier name of host\_packages
        name: apt_packages
        namespace: ''
      - description: Upload, list and download the backups in a restic repository
        name: backup_repository
        namespace: ''
      - description: Gather health facts from a host
        name: check_info
        namespace: ''
      - description: Report the problems of a cluster and their root causes
        name: check_report
        namespace: ''
      - description: Install the selected add\-ons and remove all others
        name: cluster_addons
        namespace: ''
      - description: Back up a cluster to one encrypted file, with a verified etcd
          snapshot and the PKI
        name: cluster_backup
        namespace: ''
      - description: Configure kubeadm's CoreDNS
        name: cluster_dns
        namespace: ''
      - description: List everything that the hosts of an inventory download
        name: cluster_downloads
        namespace: ''
      - description: Apply bootstrap manifests when their content changes
        name: cluster_manifests
        namespace: ''
      - description: Run preflight checks and plan the changes for each host
        name: cluster_plan
        namespace: ''
      - description: Unpack and verify a cluster backup, and restore its private keys
        name: cluster_restore
        namespace: ''
      - description: Pre\-pull container images in parallel
        name: container_images
        namespace: ''
      - description: Generate keys and certificate signing requests for etcd, and
          sign them on the host with the CA key
        name: etcd_certificates
        namespace: ''
      - description: Compact and defragment etcd, and clear its NOSPACE alarm
        name: etcd_defrag
        namespace: ''
      - description: Query the status of every etcd member, and wait until a change
          is safe
        name: etcd_info
        namespace: ''
      - description: Add, promote and remove etcd members and move leadership, without
          risking quorum
        name: etcd_member
        namespace: ''
      - description: Install the etcd binaries from a release archive and verify its
          checksum
        name: etcd_release
        namespace: ''
      - description: Remove external etcd from a host, with its service, data, certificates
          and binaries
        name: etcd_reset
        namespace: ''
      - description: Verify an etcd snapshot and restore a member from it
        name: etcd_restore
        namespace: ''
      - description: Start, join and restart the etcd member of this host, without
          risking quorum
        name: etcd_service
        namespace: ''
      - description: Save an etcd snapshot on this host and verify it with a test
          restore
        name: etcd_snapshot
        namespace: ''
      - description: Schedule snapshots of the local etcd member with a systemd timer
        name: etcd_snapshot_timer
        namespace: ''
      - description: Install a time daemon and raise the inotify limits where a host
          needs it
        name: host_baseline
        namespace: ''
      - description: Configure a host and its services in one task
        name: host_config
        namespace: ''
      - description: Open the ports of a cluster in firewalld or ufw
        name: host_firewall
        namespace: ''
      - description: Install packages from pinned repositories and hold them, in one
          task
        name: host_packages
        namespace: ''
      - description: Update the operating system packages and containerd of a host
        name: host_patch
        namespace: ''
      - description: Install packages, configure a host and pull images in one call
        name: host_setup
        namespace: ''
      - description: Install command\-line tools for cluster administrators
        name: host_tools
        namespace: ''
      - description: Apply objects to a cluster with server\-side apply
        name: kube_apply
        namespace: ''
      - description: Apply the objects of a Helm chart with server\-side apply
        name: kube_chart
        namespace: ''
      - description: Cordon, drain or uncordon a node, or delete its Node object
        name: kube_drain
        namespace: ''
      - description: Turn the encryption of Secrets at rest on or off, step by step
        name: kube_encryption
        namespace: ''
      - description: Wait until a cluster is healthy
        name: kube_health
        namespace: ''
      - description: Lock a cluster against concurrent runs
        name: kube_lock
        namespace: ''
      - description: Label, taint and cordon nodes
        name: kube_node
        namespace: ''
      - description: Plan the order in which hosts are patched
        name: kube_patch_plan
        namespace: ''
      - description: Plan the removal of hosts from a running cluster
        name: kube_removal
        namespace: ''
      - description: Perform one step of a key rotation on a host
        name: kube_rotation
        namespace: ''
      - description: Prepare the cluster's objects and pods for the next stage of
          a key rotation
        name: kube_rotation_cluster
        namespace: ''
      - description: Generate the new keys of a rotation, and sign the new certificates
        name: kube_rotation_keys
        namespace: ''
      - description: Decide the next stage of a key rotation
        name: kube_rotation_plan
        namespace: ''
      - description: Create and delete the RuntimeClasses of additional container
          runtimes
        name: kube_runtime_classes
        namespace: ''
      - description: Plan the upgrade of a running cluster
        name: kube_upgrade_plan
        namespace: ''
      - description: Upload the control plane certificates with a new certificate
          key
        name: kubeadm_certificate_key
        namespace: ''
      - description: Report and renew the certificates of a host
        name: kubeadm_certs
        namespace: ''
      - description: Schedule the renewal of a control plane's certificates
        name: kubeadm_certs_timer
        namespace: ''
      - description: Change the configuration of a running cluster, one host at a
          time
        name: kubeadm_config
        namespace: ''
      - description: Raise the storage quota of stacked etcd while it is full
        name: kubeadm_etcd_quota
        namespace: ''
      - description: Gather all facts of a host and of its cluster
        name: kubeadm_info
        namespace: ''
      - description: Initialize the first control plane node of a cluster
        name: kubeadm_init
        namespace: ''
      - description: Join a host to a cluster as a worker or control plane node
        name: kubeadm_join
        namespace: ''
      - description: Restore deleted API objects that kubeadm installed
        name: kubeadm_repair
        namespace: ''
      - description: Remove Kubernetes from a host
        name: kubeadm_reset
        namespace: ''
      - description: Create and delete bootstrap tokens
        name: kubeadm_token
        namespace: ''
      - description: Run kubeadm upgrade on one host
        name: kubeadm_upgrade
        namespace: ''
      - description: Renew a kubelet's client certificate after it has expired
        name: kubelet_certificate
        namespace: ''
      - description: Drain an API server in a running haproxy, or re\-enable it
        name: load_balancer_server
        namespace: ''
      - description: List the pods that a default Pod Security level would reject
        name: pod_security_info
        namespace: ''
      - description: Return a control plane or etcd host to the keys of a backup from
          before a rotation
        name: restore_keys
        namespace: ''
      - description: Reconnect a worker to a cluster that was restored with earlier
          keys
        name: restore_kubelet
        namespace: ''
      - description: Encrypt files of a host for a backup
        name: sealed_files
        namespace: ''
      - description: Stop and start the static pods of a control plane
        name: static_pods
        namespace: ''
      - description: Issue, list and revoke personal kubeconfigs
        name: user_kubeconfig
        namespace: ''
      - description: Validate the whole inventory before any host is changed
        name: validate_inventory
        namespace: ''
    plugins:
      callback:
        - description: Count the round trips of a run and measure its CPU time
          name: cost
          namespace: null
        - description: Show the phases of a run
          name: timeline
          namespace: null
      filter:
        - description: List the SANs for the API server certificates
          name: api_server_sans
          namespace: null
        - description: Compute the CA certificate hash for kubeadm join
          name: ca_cert_hash
          namespace: null
        - description: Generate containerd's hosts.toml files for mirrors and private
            registries
          name: containerd_hosts_files
          namespace: null
        - description: Format a list of etcd members as the value of \-\-initial\-cluster
          name: etcd_initial_cluster
          namespace: null
        - description: Choose the host that signs the certificate signing requests
            for etcd
          name: etcd_signing
          namespace: null
        - description: Build the kubeadm configuration from settings
          name: kubeadm_documents
          namespace: null
        - description: Encode the credentials and certificates of private registries
          name: registry_logins
          namespace: null
        - description: Write a dictionary as TOML
          name: to_toml
          namespace: null
        - description: List the upgrade steps between two Kubernetes versions
          name: upgrade_path
          namespace: null
      lookup:
        - description: Return a task file name after checking that all variable files
            can be parsed
          name: after_variables
          namespace: null
        - description: Read control plane files from the controller
          name: control_plane_files
          namespace: null
    release_date: '2026-12-31'
  1.1.0:
    changes:
      breaking_changes:
        - In ``kube_oidc``, a ``username_prefix`` of ``-`` now means no prefix, as
          for the API server's flag. If you bound roles to ``-NAME``, bind them to
          ``NAME`` before the next run.
        - Settings in the ``vars`` of ``import_playbook``, in play variables and in
          role parameters reach the checks and the plan, not only the roles. If you
          set any there, run ``cluster.yml --check --diff`` first, because those that
          were ignored now take effect.
        - Settings of external etcd are written to one member at a time, and rolled
          back if that member fails. A wrong setting stopped one member and stayed
          in the files of all others. In your own playbooks, the ``etcd`` role's entry
          point ``restart`` now writes the settings of a running member; restarting
          the service yourself does not apply them.
        - 'The first ``cluster.yml`` copies the CA key of external etcd to every member,
          without a restart, so that any member can be replaced without a backup (``docs/security.md``
          states the trade-off). Version 1.0.0 then refuses the cluster (E2321). Until
          that run, only one member has the key: finish a rotation of ``etcd-ca``
          first, and do not replace that member.'
        - 'These names are now settings. List a variable of your own with the same
          or a similar name in ``kube_own_variables``: ``kube_adopt_containerd``,
          ``kube_allow_vip_in_use``, ``kube_allow_workload_downtime``, ``kube_backup_from_member``,
          ``kube_break_lock``, ``kube_bundle``, ``kube_bundle_checksum``, ``kube_bundle_images``,
          ``kube_bundle_systems``, ``kube_confirm_lost``, ``kube_confirm_upgrade``,
          ``kube_kubeconfig_endpoint``, ``kube_rotate_jwks_pause``, ``kube_stacked_etcd_version``,
          ``kube_support_bundle``, ``kube_trusted_cas``, ``kube_upgrade_from``, ``kube_upgrade_trial``,
          ``kube_upgrade_via``.'
        - With Kubernetes 1.37, new clusters and upgrades get stacked etcd 3.7.1 instead
          of kubeadm's vulnerable 3.7.0, unless the images come from a mirror, another
          registry or a bundle. If you preload images, add ``etcd:3.7.1-0``, or set
          ``kube_stacked_etcd_version`` to 3.7.0.
        - '``cluster.yml`` applies a changed ``kube_image_repository`` to a running
          cluster. If your inventory sets a value that was reported with W1025, the
          next run moves the cluster to it and restarts the control planes one at
          a time.'
        - '``extraEnvs``, ``dns.disabled``, ``proxy.disabled``, ``certificateValidityPeriod``
          and ``encryptionAlgorithm`` in ``kube_cluster_configuration`` now reach
          an existing cluster. So do kubelet and kube-proxy settings such as ``conntrack.maxPerCore``
          of 0, and their disabled feature gates. If one was ignored so far, the next
          ``cluster.yml`` applies it, which may restart that component. Fields that
          cannot be applied are reported (W1025).'
        - '``kube_network_mtu`` is the MTU of pods with flannel too; they got 50 bytes
          less. If you have set it, the next ``cluster.yml`` restarts flannel, and
          new pods get 50 bytes more, while ``flannel.1`` keeps its MTU until the
          node reboots. To keep the current MTU and avoid the restart, lower ``kube_network_mtu``
          by 50 before that run.'
        - containerd keeps its snapshotter unless ``kube_containerd_config`` sets
          one. To return to the default, set ``overlayfs``.
      bugfixes:
        - Adopt - A take-over no longer upgrades an old containerd.io without a drain.
          A takeover keeps containerd's root and state and the kubelet's --root-dir.
          Removing them from the inventory no longer moves them. An adoption shows
          why the SSH connection to a host has failed. kube-vip's static pod is no
          longer reported as a possible leftover.
        - Air gap (only for bundles of a development version) - ``bundle.yml`` names
          an expired signing key (E2428), a registry's rate limit and a skopeo that
          is too old. apt's ``Pre-Invoke`` update hooks, which contact Canonical on
          Ubuntu, no longer run for a bundle or in check mode.
        - Air gap - ``bundle.yml``, ``downloads.yml`` and preflight find images by
          parsing the manifests, including JSON, anchors and image volumes. An unavailable
          image that is named outside a pod spec is a warning (W2467). ``downloads.yml``
          no longer reads the system proxy settings of macOS, which can kill Ansible's
          worker. Proxy variables still apply.
        - Back up - Retention and ``kube_restore_from_repository=latest`` skip the
          backups of another cluster with the same name. Retention also keeps backups
          of earlier versions that the current passphrase does not open. Retention
          in a restic repository is skipped instead of failing while another host
          uploads. Retention keeps the new backup, snapshot or upload if the host's
          clock is behind.
        - 'Back up - The snapshot timer deletes its oldest snapshots before the disk
          fills, and no snapshot or backup may cause DiskPressure (E2346). ``backup.yml``:
          skips a dangling symlink in the PKI directory with a warning.'
        - Check - ``check.yml`` probes the virtual IP from control planes that are
          load balancers, so it needs no worker to notice an outage. An unavailable
          admission webhook is no longer reported as an unreachable API server. A
          container named ``etcd`` in another pod of ``kube-system`` is no longer
          mistaken for the etcd member.
        - Configure - A full disk or a read-only file now causes a rollback of component
          settings and of a rotation stage. A restart of the API server respects its
          ``shutdown-delay-duration``. It was killed after five seconds. Once an updated
          pod is available, a rollout lets the kubelet retry a failed image pull before
          it is rolled back. The CoreDNS canary must pass the liveness probe, so a
          Corefile without ``health`` is no longer rolled out.
        - Configure - Add-ons, the CNI plugin, CoreDNS, kube-proxy and objects of
          ``kube_manifests`` are no longer overwritten or deleted once Helm, Argo
          CD or Flux manages them (W2867). Newer Gateway API CRDs are no longer reverted.
          Token Secrets in ``kube_manifests`` are no longer lost. ``-e kube_overwrite_manual_changes=true``
          recreates lost ones.
        - Configure - An OIDC issuer may have an empty ca or groups_claim. In ``kube_oidc``,
          ``required_claims`` can match boolean claims. If you require ``"true"``
          or ``"false"``, the next run reloads the authentication configuration.
        - Configure - Cilium's chart can be rendered on hosts that mount ``/var``
          or ``/tmp`` with ``noexec``. Control plane files and scheduled uploads no
          longer need scrypt, which FIPS mode lacks. Stored fingerprints remain valid.
        - Configure - Encrypting Secrets no longer fills etcd. The rewrite compacts
          as it goes, and stops before the quota (E2595) or at a rejection. The check
          of a changed EncryptionConfiguration (E2590) covers all resources, including
          wildcards and custom resources. Warnings of other admission policies no
          longer count as Pod Security violations (E2594).
        - Drain - A finished pod with a stuck finalizer no longer makes a drain time
          out. The drain of ``maintenance.yml`` no longer waits for the pods of a
          dead node. ``kube_maintenance_hosts`` and ``kube_remove_hosts`` take effect
          if the inventory or ``set_fact`` sets them.
        - Install - A no-break space that makes a YAML file invalid is named, with
          its own line. Reused anchors and merge keys in manifests, empty keys in
          audit policies, retention counts of 0 or ``unlimited``, and flag values
          such as ``.001`` and ``1e-3`` are accepted. Settings in ``group_vars`` or
          ``host_vars`` next to a wrapper playbook, which Ansible ignores, are reported
          (E0916).
        - Install - A node whose kubelet or containerd disk is in /etc/fstab but not
          mounted is no longer installed or rejoined (E1032). Free space is measured
          in the directories that a node really uses, and before the downloads of
          upgrades, trials and patch.yml. A kubelet without ``--node-ip`` gets a serving
          certificate for the address that it has selected.
        - Install - A repository that apt rejects is no longer left in ``/etc/apt``.
          ``--check`` reports it, and for new nodes ``cluster.yml`` stops before the
          first change (E2428 for an expired key). If the signing key of the Kubernetes
          repository has expired, runs look for an extended copy in newer minor versions,
          and merge the copies so that Debian 12 and 13 both accept the key. ``downloads.yml``
          lists the newest minor's key too.
        - Install - Corrected the advice for duplicate machine IDs, flannel's interface,
          etcd_data_dir, containerd_download_url and a mirror for "*". E0805 no longer
          advises an MTU that is too small for IPv6, and checks the interface in ``kube_flannel_interface``.
          Paths with spaces and other special characters are quoted in systemd units
          and in printed commands. The ``rm -r`` of W1039 could name another directory.
          Characters with which a unit cannot start are refused with E0910.
        - Install - The roles no longer use a variable that is listed in ``kube_own_variables``.
          Validation accepts hosts from ``add_host``, and no longer needs the connection
          plugin of a host outside the cluster. On Intel Macs, the lock files select
          a version of ``cryptography`` that has a wheel.
        - Load balancers - A virtual IP in another subnet than the node IPs finds
          its interface, and VRRP and the firewall rules use that interface's addresses.
          With strict ``rp_filter``, every load balancer held the address. A keepalived
          that works keeps its configuration. After a reload, haproxy sends clients
          to a new or failed API server only once that has passed its health checks.
          An unreachable, blank or stopped load balancer no longer ends a control
          plane rollout with its API server drained.
        - 'Modules - The ``cost`` callback counts each item of a delegated loop for
          its own delegate. The task files ``answer`` of the role ``renew_certs``
          and ``earlier`` of ``restore``, which copies of older playbooks call, exist
          again. ``kube_health``: the timeout starts again whenever the rollout of
          a DaemonSet advances.'
        - Nodes - A Ready node whose kubeadm files were edited or deleted is no longer
          reset without ``kube_confirm_rejoin`` (E1390). A worker with a copy of ``admin.conf``
          is left as it is. A clone of a joined node is reported as E1098, which advises
          resetting only the clone.
        - Nodes - A failed control plane that was moved to ``kube_node`` no longer
          joins as a worker while the cluster still lists it as a control plane. A
          joined node, etcd member or load balancer keeps its address when ``ansible_host``
          changes. With host names in the inventory, the second run is no longer refused
          (E0210), and no longer moves haproxy's backends into the pod network.
        - Nodes - ``remove_node.yml`` refuses to remove the only host behind the API
          endpoint (E1340), and to leave the cluster dependent on a control plane
          in maintenance (E2504). remove_node.yml removes a node whose role or name
          in the inventory differs from the one it joined with, as E1008 and E1024
          advise.
        - Patch - Debian kernels such as ``6.12.90+deb13.1`` are ordered correctly,
          and a kernel that is updated under the same name needs a reboot. Pinned
          package versions are checked again right before a host is patched. The playbook
          ``patch.yml`` renews signing keys, and only warns if the Kubernetes repository
          alone fails (W2429).
        - Reset - A reset also removes a pod whose containerd task was left behind
          by a kubelet restart. If one host refuses ``reset.yml --limit``, no host
          is reset. With ``--limit``, ``reset.yml`` keeps the data of a stopped etcd
          member while etcd has no quorum.
        - 'Restore - A restore reissues a kubelet certificate that a replaced CA has
          signed, and writes keys atomically. A restore with ``kube_restore_keep_etcd``
          can be repeated until all control planes have joined. ``restore.yml``: an
          unreachable load balancer no longer stops the run after the data is replaced.
          ``restore.yml``: can be run again after an interruption during ``kubeadm
          init``.'
        - 'Restore - ``restore.yml``: after restoring a backup from before an upgrade,
          update ``kubeadm-config``, CoreDNS and kube-proxy to the running version.
          Nodes could not rejoin, and a later upgrade dropped newer API server flags.'
        - 'Restore - ``restore.yml``: refuses an inventory that lacks a running control
          plane or etcd member (E1350), instead of splitting the cluster. ``restore.yml``:
          refuses data of a newer Kubernetes minor version than the hosts would run
          (E2987).'
        - Rotate and renew - Certificate renewal and key rotation report a component
          in CrashLoopBackOff with its error, instead of a timeout. Renewals, patching
          and rotations write the cluster's endpoint into the admin kubeconfig, even
          if the inventory has another.
        - 'Rotate and renew - ``rotate.yml``: a blank replacement, a lost load balancer
          and an etcd with two members are reported before a stage starts (E2918).
          ``rotate.yml``: a host that missed a restore is named (E2910, and E1223
          in cluster.yml). The advice used to be to remove all other hosts.'
        - 'Rotate and renew - ``rotate.yml``: a workload that shrinks, or whose budget
          blocks a pod, no longer stops the run. The pause names such budgets. ``rotate.yml``:
          pods of workflows, and pods whose replacement would be rejected, are no
          longer evicted. ``rotate.yml``: pods that use a token Secret are listed,
          and restarted after its reissue.'
        - Run - A failed run releases the cluster lock, also on macOS and in AWX or
          CI containers. A run whose lock was taken over does not get it back after
          the control planes have rebooted. The cluster lock is held on all reachable
          control planes and renewed in the background, so it excludes other runs
          regardless of the inventory's order, ``--limit``, API server restarts and
          the run's duration. A run that has lost it stops with E2252.
        - Run - A host that hangs or cannot run a module counts as unreachable, and
          can be drained and removed. A run that fails while a host is down exits
          with status 2. Status 4 means that the operation is done on all other hosts.
          An unreachable server that ``--limit`` excludes no longer ends ``patch.yml``,
          or a ``cluster.yml`` for workers. Every playbook stops when it loses a host.
          A rollout used to continue with the next hosts, and a restore with its later
          steps.
        - Run - Every playbook that changes a cluster refuses one whose name is not
          ``kube_cluster_name`` (E1023), and the nodes, etcd hosts and load balancers
          of another cluster (E1007). If the first control plane belongs to another
          cluster, E1007 names it instead of all other nodes. ``--limit``, ``--tags``,
          ``--skip-tags`` and ``--start-at-task`` are refused where they skipped a
          confirmation, or let a playbook succeed without doing its work.
        - 'Upgrade - Stacked etcd gets the warning W0611 about a known vulnerability,
          and the version checks honor ``etcd.local.imageTag``. Stacked etcd goes
          through 3.5.32 on its way to 3.6, and keeps its version when its flags change.
          ``preflight``: validate ``emulated-version`` in the flags of the control
          plane (E0522, W0523). upgrade.yml refuses cgroup v1 before it starts the
          upgrade to 1.35.'
        - 'Upgrade - ``upgrade.yml``: a worker that an interrupted run left cordoned
          is upgraded before the other workers. Until then, it does not count as a
          node that can take evicted pods. ``upgrade.yml``: a removed kube-proxy is
          no longer reinstalled. ``upgrade.yml``: a worker that skips 1.35 no longer
          keeps the removed kubelet flag ``--pod-infra-container-image``. ``upgrade.yml``:
          upgrade CoreDNS and kube-proxy even if the last control plane was replaced
          or removed during the upgrade.'
        - 'Upgrade - ``upgrade.yml``: the plan no longer says that a control plane
          is drained first. It is drained after ``kubeadm upgrade``. ``upgrade.yml``:
          the plan says "Kubernetes is up to date" instead of "already upgraded",
          because etcd may still change.'
        - etcd - An etcd member that is cut off from the quorum is named (E1348, W1349).
          The others are not blamed, and no restore is advised. An external etcd member
          keeps its data directory when ``kube_etcd_data_directory`` changes (W1043).
          An external etcd member that runs but is unhealthy gets changed settings
          first, instead of blocking the others (E2307).
        - 'etcd - ``cluster.yml``: add a third etcd member before applying changes,
          because neither of two members may restart. ``cluster.yml``: no longer runs
          ``kubeadm init`` over the external etcd data of a lost single-node cluster
          (E2335). ``cluster.yml``: replaces an etcd member with a corrupt database
          or a CORRUPT alarm, instead of waiting for it. Its data is renamed.'
      known_issues:
        - A host in FIPS mode cannot verify the fingerprints of control plane files
          that 1.0.0 wrote. Run ``cluster.yml`` once before you change these files;
          it restarts the components that read them.
        - The prefix ``kube_`` is reserved, and any version may add names. A variable
          of your own with such a name becomes a setting, and a similar name, such
          as ``kube_users``, stops a first build (E0901). List your variables in ``kube_own_variables``.
          The notes of 1.0.0 omit this breaking change for users of 0.1.0, who should
          compare their own names with ``docs/variables.md``.
      major_changes:
        - With ``kube_bundle``, hosts get their packages, images and files from an
          air-gap bundle over SSH, and keep them for later runs.
        - '``bundle.yml`` writes the packages, images and files of an inventory to
          one verified file for an air-gapped installation, together with the collection
          and the controller''s wheels.'
        - adopt.yml adopts plain kubeadm clusters from a list of machines, and kubespray
          clusters with kubeadm's etcd or an older one.
        - upgrade - with ``kube_confirm_upgrade``, one run crosses several minor versions,
          and drains nodes only where the version skew policy requires it. With ``kube_upgrade_from``,
          downloads.yml and bundle.yml cover all its steps.
        - upgrade.yml - with ``kube_upgrade_trial``, the control plane runs the next
          minor version in emulation. The trial can be rolled back without a restore,
          even while the API is down, or committed with ``kube_confirm_upgrade``.
      minor_changes:
        - Adopt - The distribution's containerd, one from a tarball, an old containerd.io
          and CRI-O are used as they are. With ``kube_adopt_containerd``, patch.yml
          and upgrade.yml replace such a containerd on drained nodes.
        - Air gap - A compressed, split or repacked bundle gets an error that names
          the remedy. An entry of ``bundle_repositories`` can be limited to some ``architectures``,
          as mirrors of Ubuntu require. Bundles contain pip, so the controller installs
          offline without ``python3-venv``. ``bundle.yml`` also adds the images that
          the bundled kubeadm lists, so a bundle works for a patch release with new
          tags. ``downloads.yml`` also lists ``kube_packages_more`` and ``kube_bundle_images``.
        - Air gap - The variable ``kube_trusted_cas`` installs private CA certificates
          on all hosts, for packages, files and images. The variables ``kube_package_key_fingerprint``
          and ``kube_containerd_key_fingerprint`` accept a list.
        - 'Back up and restore - A backup from a surviving etcd member warns of the
          uncommitted log entries that it lacks. ``backup.yml``: ``-e kube_backup_from_member=HOST``
          makes a backup from the data of a surviving etcd member after quorum is
          lost. ``cluster_backup``: warns if a backup lacks the CA key of managed
          external etcd, and fails with ``require_etcd_ca``.'
        - 'Back up and restore - ``restore.yml``: ``-e kube_confirm_lost=HOST,HOST``
          restores a cluster without control planes or etcd hosts that are lost. ``restore.yml``:
          deletes the restored Node objects of hosts that were removed since the backup.'
        - 'Check - With warnings but no errors, ``check.yml`` ends with their number.
          API lists are read in pages, so ``check.yml`` and the health gates need
          less time and memory on large clusters. ``check.yml``: the report shows
          an upgrade trial and its age. ``check.yml``: ``-e kube_support_bundle=FILE``
          writes an archive for a bug report, with versions, redacted logs and events.
          ``check.yml``: prints the commands that recover from lost quorum, and reports
          missing or corrupt etcd data as ``EtcdDataIsIntact``.'
        - Configure - A change of the CPU or memory manager policy that would stop
          the kubelet is refused with the necessary steps (E1392). The CNI plugin,
          add-ons, CoreDNS and kube-proxy are rolled out only if their new pods would
          be admitted (E2507). ``kube_kubeconfig_endpoint`` sets the address in all
          kubeconfigs and adds its SAN, for clients behind NAT or a bastion.
        - Configure - NetworkManager is told to leave pod interfaces alone on every
          distribution, and systemd-networkd to keep the CNI plugin's routing policy
          rules. On running nodes that use them, ``cluster.yml`` writes one file for
          each and restarts nothing. The kubelet and containerd do not start without
          their data disks. On running nodes that have one, the first cluster.yml
          adds two systemd drop-ins, and restarts nothing.
        - Configure - New warnings name settings that are valid but probably mistaken,
          in OIDC issuers, audit rules, authentication and authorization files, Corefiles,
          stub zones, unrendered manifests, and more of kubespray's variables. Preflight
          checks warn of other tools' download URLs, ineffective Cilium CIDRs, and
          wildcard domains in kube_no_proxy.
        - Develop - Without the official packages, ``make lab`` uses a prebuilt Kubernetes
          1.34. ``KUBERNETES=VERSION`` selects another version. ``make test`` no longer
          needs root or a build of Kubernetes. ``make test-clusters`` runs the packaging,
          sanity, etcd and cluster tests. requirements.txt no longer installs ``netaddr``,
          which the collection does not use.
        - Drain - A batch of workers stays within one ``topology.kubernetes.io/zone``,
          and ``maintenance.yml`` drains one node at a time. A drain waits for volumes
          to detach, and ``kube_drain_timeout`` counts the time without progress.
          ``maintenance.yml`` moves the virtual IP, API traffic and etcd leadership
          away from a node, and ``remove_node.yml`` verifies that another host has
          taken over the virtual IP.
        - Drain - A rejection by an admission webhook, an admission policy, a quota
          or Pod Security is reported with its name (E2015), and their warnings are
          shown (W2016).
        - Drain - Drains stop if admission would reject a replacement pod (E2507),
          and rollouts stop if an evicted workload does not recover (E2508). ``kube_allow_workload_downtime``
          turns both into warnings. The plans of upgrades, patches, maintenance and
          removals name the workloads that will have downtime and the Jobs that are
          interrupted, and warn about kured.
        - Install - A new ``kube_api_vip`` is refused if another machine has it, or
          if it is a name server or a broadcast address (E0408, E0476). The load balancers
          probe it with ARP or IPv6 neighbor discovery; ``kube_allow_vip_in_use``
          overrides the probe's result. ``kube_load_balancer_addresses`` is compared
          with the same known addresses, but not probed. The virtual IP can run on
          the control planes, so that three machines are highly available. See the
          example ``three-nodes``.
        - Install - A new host needs no ``kube_node_ip`` if it has several interfaces,
          or is reached through NAT or an SSH tunnel. It never gets a VIP, or the
          address of a pod network, Docker or libvirt. Networks without a gateway
          or without a name server work. A node without a default route gets a route
          to the Service CIDR, and CoreDNS forwards nothing if no node has a name
          server.
        - Install - A run warns if AWX, CI or an execution environment will delete
          a kubeconfig or the only fetched backup (W0921). The paths of kubeconfigs
          and fetched backups are checked before the run (E0917, W0918), and missing
          directories are created.
        - Install - Kubernetes 1.31 to 1.34 are supported. An ansible-core before
          2.19 gets one clear message (E0922). The controller can use Python 3.14
          and ansible-core 2.22. The sample's ``ansible.cfg`` trusts the SSH key of
          a new host on the first connection.
        - Install - New warnings report a changed host name (W1391), kubelet serving
          certificates with a cloud provider (W1393), a kernel that apt keeps back
          (W2811), and clients that ``token-expiration`` would break (W2812). Preflight
          checks warn if a defragmentation may outlast etcd's liveness probe (W1380),
          or the snapshots cannot fit (W1381).
        - Install - Preflight checks report nodes with different MTUs (W0891), an
          API endpoint that cloud-init will remove from ``/etc/hosts`` (W0477), and
          a missing ``/dev/kmsg`` (E0892). A new node without the ``vxlan`` module
          fails before kubeadm runs. The preflight checks report missing cgroup controllers
          (E0862), sysctl files that turn forwarding off (W0863), and VXLAN on public
          addresses (W0218).
        - 'Modules - The module name ``apt_packages`` now redirects to ``host_packages``,
          so ``module_defaults`` for either name apply to both. ``kube_apply``, ``kube_chart``:
          ``skip_owned`` skips objects that Helm, Argo CD or Flux has taken over.
          ``kube_encryption``: add ``purge=always_defer``, with which a resumed encryption
          run still defragments etcd. ``kube_health``: with ``all_nodes=false``, waiting
          for one node reads only that Node.'
        - Nodes - A joined node keeps its name when its host gets another name in
          the inventory. Only ``kube_node_name`` asks for a new one. Nodes keep their
          name when the host name changes. Existing nodes get ``--hostname-override``
          with their next upgrade, change of kubelet settings, or reboot by ``patch.yml``.
        - 'Nodes - ``cluster.yml``: control planes, external etcd hosts and workers
          can join in every stage of a key rotation. ``cluster.yml``: replace load
          balancers, control planes, etcd members and workers during an unfinished
          upgrade or key rotation. Such a run only repairs, and warns that changes
          are postponed (W1034).'
        - Output - A failed module names the host's full file systems. After Ctrl-C,
          the timeline callback says how to resume the run. Refusals about the state
          of a cluster print the commands that lead out of it. Slow tasks print their
          progress to standard error every 30 seconds, with any callback.
        - Output - The ``timeline`` callback prints a failure once, names no host
          for a finding about the cluster, and omits idle phases. On a terminal, it
          wraps messages and prints suggested playbooks as commands. The cluster summary
          of the ``timeline`` callback shows at most 20 nodes, starting with those
          that are NotReady. The error reference lists the host checks of each playbook.
        - Reset - The playbook ``reset.yml`` names the nodes and etcd members that
          the inventory lacks (W1027). reset.yml shows the cluster's name, endpoint,
          age and hosts before the confirmation. A host of another cluster is wiped
          only with ``-e kube_confirm_reset=NAME,HOST``.
        - 'Rotate - ``rotate.yml``: pods are listed in pages, only the workloads that
          are restarting are polled, and long lists go to a file. ``rotate.yml``:
          with an external service account issuer, an unconfirmed run also pauses
          before the new key signs, so that you can publish it. Set ``kube_rotate_jwks_pause=never``
          to go on.'
        - Run - Control plane nodes get the label ``quorum.kubernetes/collection-version``,
          which the first run reports as a change. From this version on, the collection
          refuses to change a cluster that a newer minor version manages (E1342).
          The first ``cluster.yml`` after the update reinstalls the programs of the
          snapshot and renewal timers. No component restarts.
        - Run - E2251 prints ``-e kube_break_lock=ID``, which takes over the cluster
          lock of a killed run. Without it, that lock expires after five minutes instead
          of two hours. Playbooks need less CPU time on the controller and on the
          hosts. Optional steps load their roles only when they run, so ``--list-tasks``
          shows one task for each of them.
        - Upgrade - The upgrade from Kubernetes 1.36 to 1.37 first takes stacked etcd
          to 3.6.11, as etcd's upgrade guide requires. Add ``etcd:3.6.11-0`` to your
          mirror; without it, the upgrade continues with W0509. ``kube_stacked_etcd_version``
          selects a later patch release of stacked etcd, which ``upgrade.yml`` rolls
          out one member at a time. It also applies ``etcd.local.imageTag``, and removes
          a stored upstream tag that the inventory does not set once kubeadm's etcd
          is at least as new.
        - 'Upgrade - ``upgrade.yml``: a kube-proxy of a later patch release than the
          cluster''s returns to the cluster''s version. ``upgrade.yml``: a kubelet
          that does not become healthy is rolled back to its previous version and
          files (E2566). ``upgrade.yml``: in a highly available cluster, the static
          pods of a control plane node restart together, which shortens the upgrade.
          ``upgrade.yml``: with ``kube_confirm_upgrade``, a cluster can return to
          an earlier patch release.'
        - 'Upgrade - ``upgrade.yml``: refuse flags, feature gates and static pods
          that are in use, and that the new version rejects. ``patch.yml`` and ``upgrade.yml``
          stop before the first drain if a hook uses a module that is not installed
          (E1174). ``upgrade.yml``: the plan dry-runs kubeadm''s Job, the mirror pods
          and the new pods of kube-proxy and CoreDNS (E2507). ``upgrade.yml``: the
          plan reports removed APIs that are still in use (W2568), and summarizes
          hosts with identical changes.'
      release_summary: This release adopts existing kubeadm clusters, upgrades from
        Kubernetes 1.31 with one command, tries a minor version with a way back, and
        installs air-gapped sites from one file. Clusters and backups of 1.0.0 keep
        working. Read the breaking changes, which act on an unchanged inventory. Then
        run ``cluster.yml --check --diff`` and ``cluster.yml``, and take a new backup.
      security_fixes:
        - The documented check of an air-gap bundle covered only its manifest, and
          not the collection and wheels that are installed from it. ``bundle.yml``
          now prints the SHA-256 of the whole file. Verify it before you extract anything,
          and pin it with the new variable ``kube_bundle_checksum``.
        - With ``-vvv``, a run that fetched the admin kubeconfig printed it in base64,
          with its private key. If others could read such a log, follow ``docs/leaked-key.md``.
        - rotate.yml - a removed node can no longer renew its certificate under the
          new CA during the rotation.
        - rotate.yml - the plan names the backup repository that gets the new keys.
          After a leak, replace it before you rotate.
    fragments:
      - 1.1.0.yml
      - admission-and-lists.yml
      - apt-packages-redirect.yml
      - bundle-checksum.yml
      - bundle-delivery.yml
      - bundle-images.yml
      - bundle.yml
      - cluster-identity.yml
      - cluster-lock.yml
      - disks.yml
      - encryption-purge.yml
      - etcd-partition.yml
      - etcd-storage.yml
      - host-networks.yml
      - input-checks.yml
      - join-during-rotation.yml
      - lost-hosts.yml
      - node-addresses.yml
      - node-identity.yml
      - old-clusters.yml
      - ownership.yml
      - patch-releases.yml
      - private-mirror.yml
      - progress.yml
      - repair.yml
      - restore.yml
      - resumed-upgrade.yml
      - rollback.yml
      - rotation-in-use.yml
      - running-nodes.yml
      - settings.yml
      - signing-keys.yml
      - speed.yml
      - stacked-etcd-version.yml
      - support.yml
      - survivor.yml
      - test-levels.yml
      - tests-in-use.yml
      - three-machines.yml
      - unavailable-hosts.yml
      - upgrade-checks.yml
      - upgrade-plan.yml
      - upgrade-trial.yml
      - verbose-kubeconfig.yml
      - workload-gate.yml
    modules:
      - description: Build an air\-gap bundle for an inventory
        name: cluster_bundle
        namespace: ''
      - description: Replace an unmanaged containerd with containerd.io
        name: containerd_swap
        namespace: ''
      - description: Transfer what a host needs from an air\-gap bundle
        name: host_bundle
        namespace: ''
      - description: Remove a cluster's firewall rules, bundle files and CAs from
          a host
        name: host_reset
        namespace: ''
      - description: Add CA certificates to the trust store of a host
        name: host_trust
        namespace: ''
      - description: Predict the effect of draining nodes on their workloads
        name: kube_drain_plan
        namespace: ''
      - description: Try the packages and images of later upgrades
        name: kube_upgrade_sources
        namespace: ''
      - description: Change the image tag of stacked etcd
        name: kubeadm_etcd_version
        namespace: ''
      - description: Start, roll back or commit an upgrade trial on one control plane
        name: kubeadm_trial
        namespace: ''
      - description: Restore or discard the kubelet's files from before an upgrade
        name: kubelet_checkpoint
        namespace: ''
      - description: Move the virtual IP to another load balancer
        name: load_balancer_failover
        namespace: ''
      - description: Back up a cluster from the files of a surviving etcd member
        name: member_backup
        namespace: ''
      - description: Decide which hosts a reset wipes
        name: reset_plan
        namespace: ''
      - description: Reconcile the Node objects of a restored cluster with its hosts
        name: restore_nodes
        namespace: ''
      - description: Reset flannel's network on a node to which a restore gave another
          pod CIDR
        name: restore_pod_network
        namespace: ''
      - description: Count a host as unreachable (internal)
        name: skipped_host
        namespace: ''
      - description: Gather versions, logs and events for a support bundle
        name: support_info
        namespace: ''
    plugins:
      filter:
        - description: Split hosts into batches that each stay within one zone
          name: worker_batches
          namespace: null
    release_date: '2027-01-02'
  1.2.0:
    changes:
      breaking_changes:
        - Drain - A pod that requires a deleted ConfigMap, Secret or claim is not
          evicted (E2507), unless ``kube_allow_workload_downtime`` is set.
        - Drain - While a node is in maintenance, a run refuses to disturb a node
          with another member of the same application (E2508). Name both in one ``maintenance.yml``,
          or set ``kube_allow_workload_downtime``.
        - Inventory - ``kube_confirm_stranded_data``, ``kube_drain_ignore_budgets``
          and ``kube_stop_after`` are now settings. List a variable of your own with
          the same or a similar name in ``kube_own_variables``.
        - Remove nodes - ``remove_node.yml`` stops before any change if a live node
          has a bound local volume that may be the last copy of a workload's data
          (E2522). Pass ``-e kube_confirm_stranded_data=HOST`` to remove it anyway.
      bugfixes:
        - Adopt - The generated inventory no longer gets E1050 for ``node-cidr-mask-size-ipv4``,
          leader election flags of one component, kubelet settings that are only in
          the ConfigMap, or a registry's ``tls`` table. It omits defaults of containerd
          1 that containerd 2 lacks, a default ``config_path``, which disabled the
          mirrors, and kubespray's experimental etcd flags and ``imageTag``, which
          blocked upgrades. The etcd tools follow a stacked etcd that is older than
          kubeadm's.
        - Back up - Without ``kube_cluster_name``, ``backup.yml`` only warns of a
          cluster with another name (E1023), and names the backup after it. Transfers
          no longer fail with "checksum mismatch" if ``.bashrc`` prints text or the
          SSH user's home directory is not writable.
        - Check - ``check.yml`` reads exited containers with crictl 1.30, and no longer
          reports a running container as crashed after a planned restart, a reboot
          or a single exit.
        - Configure - An unchanged ``kube_network_mtu`` no longer raises the MTU of
          a running flannel (W1025). If it is set and already applied, the first ``cluster.yml``
          annotates flannel's ConfigMap, without a restart.
        - Configure - ``node-cidr-mask-size-ipv4`` or ``-ipv6`` in the extra arguments
          of a single-stack cluster replaces ``node-cidr-mask-size``. W0861 reports
          a list in containerd's ``config_path`` without ``use_local_image_pull``,
          and no longer advises one.
        - Connect - A problem with the SSH login, a host key, sudo, Python or Vault
          gets one message with its fix; a forgotten ``-K`` got the advice to reinstall
          and restore. If no host responds, the advice is to check the controller's
          network first. ``reset.yml`` and ``kubeconfig.yml`` skip a host on which
          sudo fails.
        - Connect - The deadlines of calls follow ``ansible_timeout``; a host was
          declared lost if SSH and sudo took more than ten seconds. Without pipelining,
          Ctrl-C or a dropped connection no longer kills a module in the middle of
          a change. A playbook no longer selects hosts by the groups of an earlier
          one in the same run.
        - Drain - A drain evicts a pod with ``nodeName`` only once, waits for each
          pod's whole grace period, and recognizes admission webhooks whose rules
          name ``pods/*``. A rejoin, a reset, a containerd hand-over and a reboot
          without a drain stop applications in parallel, with their ``preStop`` hooks
          and grace periods, and unmount their volumes before the storage stops.
        - Install - With ansible-core 2.21 and later, a host on which a module fails
          is no longer reported as unreachable, SSH and sudo errors are printed once,
          and the ``cost`` callback causes no deprecation warning.
        - Install - On new hosts, ``cluster.yml --check`` predicts the version label.
        - Install - Calico's pods have a network on nodes without an IPv4 default
          route. Unless the CNI plugin is flannel or Cilium, the first ``cluster.yml``
          adds a route to ``169.254.1.1`` on those nodes. A missing ``crictl`` no
          longer counts as a broken container runtime, or keeps a node from joining.
        - Remove nodes - ``remove_node.yml`` refuses to remove the last node whose
          static pod serves the endpoint, and a reset releases its address.
        - Restore and repair - A restore onto new machines stops before its first
          change if nothing would serve the API endpoint (E2372), and accepts the
          add-on ``load-balancer`` with an unmanaged CNI plugin. A stacked etcd member
          that has lost its data is replaced without stopping the node's applications.
          If a member does not take over the leadership, the next one is tried.
        - Static pods - A rejoin no longer deletes your manifests. A static pod restarts
          when a certificate or kubeconfig that it mounts is replaced; kube-vip could
          not fail over after a CA rotation. If you have rotated or renewed before,
          run ``renew_certs.yml`` once, which restarts such pods.
        - Upgrade - After a kubelet was rolled back in an upgrade to 1.34, every further
          attempt failed on that node, because kubeadm no longer found the CRI socket.
        - Upgrade and patch - A control plane node that crashed during its upgrade
          is verified or rolled back before the health gates. ``patch.yml`` skips
          the former CRI-O repositories, whose key has expired. A containerd hand-over
          also replaces packages that apt holds, and Ubuntu's ``containerd-stable``
          and ``runc-stable``; if it cannot download 2.0, it advises a target that
          does not need it.
      major_changes:
        - Databases and storage - After a drain, reboot, rejoin, containerd hand-over
          or restart of a kubelet before 1.35, the next node waits for the last one's
          workloads, DaemonSets, CSI drivers, devices, PodDisruptionBudgets and Longhorn
          volumes. The wait ends after an hour without progress, instead of ``kube_drain_timeout``.
          ``maintenance.yml --tags end`` waits too.
        - Static pods - Your own static pods, such as kube-vip, and the configuration
          files that they or the control plane read are backed up, restored, and copied
          to new control plane nodes. They need no setting.
        - 'Upgrade and patch - ``kube_upgrade_batch: auto`` chooses growing batches
          of workers from their pods. ``kube_stop_after`` ends a run between two hosts
          when its maintenance window closes.'
      minor_changes:
        - 'Adopt - On a running cluster, hosts inside the pod or Service CIDR (E0304)
          and CIDRs that overlap or are too large (E0303, E0307, E0315) are warnings.
          With ``kube_network_plugin: none``, so are too few or too small node CIDRs
          (E0308, E0309, E0310).'
        - Adopt - ``adopt.yml --check`` runs the adoption's preflight checks on the
          hosts. An adoption reads the kubelet's running command line, translates
          the ``hosts.toml`` of Docker Hub mirrors and HTTP registries, and gives
          new nodes the runtime that all nodes have. It does not warn of the settings
          that it has written, and E1323 names the flags that differ.
        - Configure - Leader election flags are accepted as extra arguments if ``kube_leader_election``
          is not set, and a file directly in ``/etc/kubernetes`` in ``kube_control_plane_files``.
          ``kube_containerd_config`` and ``to_toml`` accept arrays of tables; a key
          without a value is refused (E0860).
        - 'Configure - With ``kube_network_plugin: none``, all health gates apply
          once the cluster has a CNI plugin. Runs then wait for its DaemonSet, CoreDNS,
          add-ons and restored nodes, and test DNS settings in a canary pod.'
        - Drain - A drain fails before its first eviction if a PodDisruptionBudget
          cannot open; ``kube_drain_ignore_budgets`` accepts the downtime instead.
          Plans tell such a budget from one that an operator opens.
        - Install - The collection declares ansible-core 2.19 to 2.22, so Ansible
          warns on a later version.
        - Install and upgrade - With Kubernetes 1.37, new clusters and upgrades get
          etcd 3.7.3 instead of 3.7.1. Running clusters, mirrors and existing bundles
          keep their version. If you preload images, add ``etcd:3.7.3-0``, or set
          ``kube_stacked_etcd_version``.
        - Rotate - ``kube_rotate_restart_workloads`` lists DaemonSets and StatefulSets
          with the update strategy ``OnDelete`` for a manual restart. The pause of
          a CA rotation names a load balancer that the collection does not manage.
        - Static pods - The control plane node that holds the address of ``kube_api_endpoint``
          restarts last; if a static pod holds it, the address moves first. ``check.yml``
          warns of a node that lacks a static pod of its peers.
        - Upgrade - A control plane node is drained, and runs its ``after_drain``
          hooks, before its static pods are upgraded. kube-proxy is replaced in growing
          waves, and a node-local haproxy is told of an API server restart on at most
          three workers. The plan of a route lists every stop for Cilium or Calico
          (now 3.24 to 3.32), with the version to install.
        - Upgrade - All hosts download packages at once, eight nodes of a batch are
          drained at once, and the waits after each node are shorter.
        - Upgrade - The new control plane binaries validate their flags before the
          first change (E2562). After a node has failed, the next run applies the
          flags and kubelet settings that you corrected in the inventory.
        - Upgrade and patch - A containerd hand-over ends at 2.4 instead of 2.3, which
          Docker no longer packages. If your mirror lacks 2.4, set ``kube_containerd_version``.
          ``check.yml`` warns of a release line that the repository has left.
        - Upgrade and patch - A fixed batch starts with one worker, and a percentage
          counts all workers. A batch is cordoned before its first eviction, and evicted
          pods prefer the workers that are done. Workers whose pods belong together
          and cannot move are never in one batch.
      release_summary: This release protects databases and storage in every rollout,
        upgrades large clusters in automatic batches, and keeps your own static pods,
        such as kube-vip. Read the breaking changes. Then run ``cluster.yml --check
        --diff`` and ``cluster.yml``, and take a new backup, which includes those
        static pods.
    fragments:
      - next.yml
    modules:
      - description: Run another module with a deadline (internal)
        name: guarded
        namespace: ''
      - description: Copy the user's static pods and configuration files, and move
          the virtual IP that they hold
        name: unmanaged_pods
        namespace: ''
    plugins:
      lookup:
        - description: Remove the groups that an earlier playbook of this collection
            has created (internal)
          name: forget_groups
          namespace: null
    release_date: '2027-01-04'

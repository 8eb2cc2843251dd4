---
ancestor: null
releases:
  1.0.0:
    changes:
      breaking_changes:
        - A run that would discard manual changes to static pods, containerd or the
          CNI plugin stops, and prints the inventory lines that keep them (E1061,
          E1070, E1090). To discard them, pass ``-e kube_overwrite_manual_changes=true``.
        - If you used 70bc996, pass ``kube_confirm_reset`` and ``kube_confirm_restore``
          with ``-e``. They are refused in the inventory.
        - If you used 70bc996, the first ``cluster.yml`` restarts each stacked etcd
          member and its API server, so that no member can start without its data.
          With one control plane, this interrupts the API.
        - Hosts without a time daemon get chrony, which corrects their clocks at once.
          To prevent that, set ``kube_time_sync`` to false.
        - More settings that break a component are refused before the run, such as
          the kubelet flag ``cert-dir``.
        - New backups have a format that earlier commits cannot restore.
        - Nodes with Calico get the packages ipset and nftables, and nodes in ipvs
          mode get ipset and ipvsadm, which ``reset.yml`` needs to remove their rules.
          Add them to your package mirror.
        - On Ubuntu 26.04 with containerd before 2.3.8 or 2.4.3, ``kernel.apparmor_restrict_unprivileged_unconfined``
          is set to 0, because AppArmor otherwise denies signals inside containers
          (W0890).
        - Role variables that 922012a ignored, such as ``control_plane_cluster_configuration``,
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
          and rolls it back on failure, except on external etcd. Interrupted runs resume.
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
        changes" lists what it can do. The other changes concern users of the commits
        70bc996 and 922012a, which had the version 0.1.0. Their clusters and backups
        keep working. Run ``cluster.yml --check --diff`` first, then ``cluster.yml``,
        and take a new backup.
      security_fixes:
        - In 922012a, any kubelet could make the certificate approver of the add-on
          ``metrics-server`` approve a serving certificate for any name, including
          the API server's. Run ``cluster.yml`` to update it. If a node was compromised,
          rotate the CA.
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

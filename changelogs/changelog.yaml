---
ancestor: 1.2.0
releases:
  2.0.0:
    changes:
      breaking_changes:
        - 'A daily timer renews all certificates by default, also those of external
          etcd. The next ``cluster.yml`` installs it, which restarts nothing. To stay
          without it, or to keep ``kube_renew_days: 0``, set ``kube_renew_schedule:
          ''''``.'
        - A kubelet size such as ``512m``, which is less than one byte, stops an installation
          (E0840). Write ``512Mi``.
        - A new OIDC issuer cannot share the default prefix with another (E0759).
          Set its ``username_prefix`` and ``groups_prefix``.
        - A security, backup or CNI setting in a file that Ansible does not load (E0926),
          or under another tool's name (E0907), stops the installation of a new cluster.
          Move or rename it, or list it in ``kube_own_groups`` or ``kube_own_variables``.
        - A time of day in ``kube_stop_after`` is the nearest one instead of the next,
          so a retry after the deadline starts no host. For a time more than 12 hours
          ahead, add the date, as in ``2030-01-31 05:30``.
        - Add-ons - With Traefik 3.7.23, an HTTPRoute's backend on port 443 needs
          ``appProtocol`` set to ``https`` in its Service. The generated router names
          change, also in metrics and logs.
        - Air gap - With a mirror, run ``downloads.yml`` and add the new images and
          files right away, because a restore needs them too. With a bundle, build
          a new one, or pass the old one as ``kube_bundle`` to every ``cluster.yml``
          and ``restore.yml``, which then use its versions (W2469).
        - Controller - An air-gapped controller needs Python 3.15 and the wheels of
          a new bundle. Run ``bundle.yml`` with this version, and install the controller
          from that bundle as in ``docs/offline.md``.
        - Controller - Python 3.15 and ansible-core 2.22 are required (E0922). Managed
          hosts still need only Python 3.9. Create a new virtual environment with
          ``python3.15 -m venv ~/quorum-3.15 && . ~/quorum-3.15/bin/activate``, and
          run ``pip install 'ansible-core==2.22.*' 'cryptography<51'``. Then install
          the collection with ``--force``.
        - Controller - Rebuild an execution environment from the base image ``docker.io/library/python:3.15-slim``,
          with the definition in ``docs/controller.md``.
        - Controller - ``locks/`` has only ``python3.15.txt``. Pass that file to ``pip
          install -c``.
        - 'Defaults - the next ``cluster.yml`` encrypts Secrets, writes an audit log,
          lets the API server verify the kubelets, reserves memory, collects images
          earlier, shuts nodes down gracefully and keeps automatic updates from restarting
          services. It restarts the API servers and the kubelets one at a time; take
          a backup afterwards. To keep the old behavior, set ``kube_encrypt_secrets:
          false``, ``kube_audit: false``, ``kube_verify_kubelets: false`` and ``kube_host_protections:
          []``.'
        - Disaster recovery - In the ``cluster_restore`` command that extracts the
          etcd CA key, replace ``of_other_host`` with ``from_host_archive``. Update
          your runbook if it has a copy of that command.
        - Error codes - W0947 is no longer reported. Remove it from scripts that match
          on it.
        - 'Every etcd member saves a snapshot at the next ``cluster.yml``, and then
          every six hours. With ``kube_backup_repository``, the control planes store
          its credentials and upload each snapshot. To keep the old behavior, set
          ``kube_etcd_snapshot_schedule: ''''``.'
        - If pod traffic uses public addresses, add nodes without ``--limit``, and
          run ``cluster.yml`` after the first node that joins manually. Otherwise,
          set ``kube_firewall=none``.
        - Modules - In ``api_server_info``, replace ``others`` with ``peers``.
        - Modules - In ``check_info``, replace ``speaker`` with ``delegate_address``.
        - Modules - In ``check_report``, replace ``page`` with ``html``.
        - Modules - In ``cluster_addons``, replace ``measured`` with ``metrics_nodes``.
        - Modules - In ``cluster_backup``, replace ``more_secrets`` with ``host_archives``.
        - Modules - In ``etcd_reset``, replace ``programs`` with ``bin_directory``.
        - Modules - In ``etcd_service``, replace ``nobody_has_data`` with ``all_members_empty``.
        - Modules - In ``host_config``, replace ``theirs`` with ``unmanaged_patterns``.
        - Modules - In ``kube_drain``, replace ``own_only`` with ``own_cordon_only``.
        - Modules - In ``kube_removal``, replace ``found`` with ``host_plans``.
        - Modules - In ``kubeadm_info``, replace ``asked`` with ``controller_time``.
        - Modules - In ``kubeadm_join``, replace ``forgotten`` with ``removed_from_etcd``.
        - Modules - In ``load_balancer_server``, replace ``cut`` with ``close_connections``.
        - Modules - In the option ``absent`` of ``host_packages``, replace ``proof``
          with ``marker_file``, ``proof_line`` with ``marker_line``, ``theirs`` with
          ``unmanaged_pattern`` and ``leaves`` with ``leftovers``.
        - Modules - In your own tasks, replace the module ``apt_packages`` with ``host_packages``,
          and remove the option ``node_ip`` of ``kubeadm_info``, which had no effect.
        - Modules are pipelined unless the inventory or the Ansible configuration
          says otherwise. For hosts with sudo's ``requiretty``, set ``ansible_pipelining``
          to ``false``.
        - 'Network - flannel enforces NetworkPolicies, with the image in ``kube_network_policies_image``.
          Add it to your mirror, or build a new bundle. If the cluster has policies,
          ``cluster.yml`` stops until you set ``kube_network_policies: true``, or
          ``false`` to keep the old behavior.'
        - 'Nodes - ``kubectl logs`` and ``exec`` reach a node that joins without ``cluster.yml``
          only after the next run, which approves its serving certificate. If an autoscaler
          adds nodes, set ``kube_verify_kubelets: false``.'
        - 'Playbooks - Copies of playbooks from before 1.2.0 fail, because the task
          files ``right``, ``together`` and ``require_reachable`` of the role ``preflight``,
          ``answer`` of ``renew_certs``, and ``earlier`` and ``lost`` of ``restore``
          are gone. So does a copy of the ``restore.yml`` of 1.2.0, which uses ``legacy_cleanup``.
          Replace each copy with an import, such as ``import_playbook: quorum.kubernetes.cluster``.'
        - Role variables that only copied a setting are removed, such as ``control_plane_apiserver_extra_args``,
          ``worker_timeouts`` and ``network_mtu``. Run ``cluster.yml --tags inventory``,
          and rename each variable as E0907 says. In your own plays, which have no
          such check, pass the ``kube_*`` variable to the role.
        - Scheduled snapshots take at most 10% of a file system that etcd or the kubelet
          uses too. To keep more, set ``kube_backup_directory`` to a file system of
          its own.
        - The playbooks fill more groups that begin with ``quorum_``, and empty them
          first. Rename a group or host of your own with that prefix (E0128).
        - Versions - The next ``cluster.yml`` rolls out flannel 0.29.0 with its plugin
          1.10.0-flannel1, Calico 3.32.4, Cilium 1.20.6, Helm 4.3.3, Kustomize 5.8.3,
          metrics-server 0.9.2 and cert-manager 1.21.4. To keep a version, set its
          ``kube_*_version``, ``kube_flannel_cni_plugin_image`` or ``kube_addon_images``.
          If you set a ``*_checksum`` or a URL for one of these defaults, or for etcd,
          also set its version.
        - Your own playbooks - The stable interface now has only the roles, modules
          and filter of ``docs/own-playbook.md``. All other roles, entry points, modules
          and filters are internal. They keep their names and work as before, but
          have no reference, and their options and results can change in any version.
          If you call one that ``ansible-doc`` shows with ``(internal)``, import the
          playbook that does the job instead, or pin the collection's version.
        - '``check.yml`` fails when a certificate has fewer than 14 days left, or
          ``br_netfilter`` is not loaded on a node.'
        - '``check.yml`` reports an error after a restore has brought back rotated
          keys. Rotate them again with ``rotate.yml``.'
        - '``check.yml`` with ``kube_check_strict`` also fails on known risks, such
          as a missing backup. Resolve them, or list them in ``kube_check_accept``.'
        - '``cluster.yml`` renews the certificates that are due, and restarts one
          control plane at a time for that. ``--check`` shows it.'
        - '``cluster.yml``, ``upgrade.yml``, ``renew_certs.yml`` and ``rotate.yml``
          stop if a host''s clock differs from the controller''s by more than five
          minutes. Synchronize the clocks, or set ``kube_allow_time_difference: true``.'
        - '``kube_own_variables`` no longer turns a setting off. If one of your own
          variables has the name of a setting, rename it (E0948). A name that resembles
          a setting now also stops a run on an existing cluster (E0901); correct it,
          or list it in ``kube_own_variables``.'
        - '``remove_node.yml`` stops at every bound local volume of a running node
          (E2522), because a pod on another node may hold another shard instead of
          a copy. Add ``-e kube_confirm_stranded_data=HOST``.'
        - '``reset.yml`` and ``remove_node.yml`` delete the cluster''s unencrypted
          etcd snapshots from the hosts that they wipe. Backups stay. To restore a
          snapshot after a reset, pass ``-e kube_reset_keep_snapshots=true`` to the
          reset.'
        - '``upgrade.yml`` does not start a minor upgrade if clients have requested
          an API that it removes (E2569). Migrate them, and add ``-e kube_allow_removed_apis=true``.'
        - backup.yml fails after the backup if its only copy outside the cluster is
          deleted with the CI or AWX job (E2398). Set ``kube_backup_repository`` or
          ``kube_backup_fetch_directory``.
        - bundle.yml records each checksum in ``bundle-checksums.txt`` beside the
          inventory, and runs accept only those for that Kubernetes version. To use
          another bundle of the version, set ``kube_bundle_checksum``.
        - cluster.yml and rotate.yml stop if git tracks the admin kubeconfig (E0924).
          Run ``git rm --cached`` on it, and rotate the CA if it was committed.
        - cluster.yml and rotate.yml stop if the admin kubeconfig belongs to another
          cluster (E0914). Set ``kube_kubeconfig_path`` for each inventory. reset.yml
          and kubeconfig.yml leave the files of other clusters alone.
        - etcd - New clusters and Kubernetes upgrades get etcd 3.5.37, 3.6.18 or 3.7.5,
          also from a mirror or another registry. Running clusters keep their version.
          Select another with ``kube_stacked_etcd_version`` or ``kube_etcd_version``.
        - keepalived accepts VRRP only from its peers. Add a load balancer in a run
          that includes all others (E0478).
      bugfixes:
        - A backup keeps a static pod's file if its package could not be verified.
        - A restore gives new hosts the certificates in ``kube_trusted_cas`` before
          its first download.
        - A restore that skips the settings, because one of them is invalid, now waits
          until the restored cluster is healthy.
        - A static pod that is copied from a single control plane node keeps the images,
          paths and labels that contain that node's name. W2373 lists the lines that
          were changed.
        - A virtual IP that cannot be deleted is reported as E2127 instead of E2119.
        - An upgrade keeps a manually set upstream server in the Corefile. W1146 is
          retired.
        - Booleans in ``node_sysctls`` are written as 1 and 0, and a conntrack sysctl
          loads its kernel module.
        - Certificates with a short lifetime are renewed at half of it instead of
          in every run.
        - Check - A fault is named as the cause of another only if that one depends
          on it, and the errors of components are always shown.
        - Check - A missing mount that Kubernetes does not use is a warning.
        - Check - The disk of external etcd is checked in any data directory.
        - Check - a tunnel that passes only ping, or is missing on all nodes, is no
          longer reported as a fault of CoreDNS.
        - Install - Debian and Ubuntu nodes get ``iptables``, which the kubelet package
          now only recommends. Without it, pods with a ``hostPort`` may not start,
          and ``reset.yml`` leaves firewall rules behind. Run ``cluster.yml`` to install
          it where it is missing; nothing restarts. If a bundle of 1.2.0 lacks it,
          the run warns (W2461) until you build a new bundle. ``kube_reset_packages``
          no longer removes it.
        - Install - On version 10 of the RHEL family, a kernel that waits for a reboot
          gets ``kernel-modules-extra`` too. Without it, the node loses its pod network
          at that reboot. Run ``cluster.yml`` before you reboot such nodes.
        - Inventory - A duration of ``0`` or ``.5h`` equals the ``0s`` or ``30m0s``
          that kubeadm stores, and no longer counts as a change.
        - Inventory - a value above 4 MiB, a file above 32 MiB and more than 100 levels
          of nesting are refused with that cause.
        - Inventory - blank answers, multiple choices of hosts and versions with a
          final newline from AWX surveys are accepted.
        - Maintenance - the drain of a dead node fails if it leaves StatefulSet pods
          or volumes behind.
        - Network - the image of the pod that tests the pod network has a tag, so
          that admission policies that require one accept it.
        - Patch - The plan of a resumed run no longer claims that pods cannot move
          to the node that the run had cordoned.
        - Quantities such as ``8e9`` and ``1Pi`` no longer count as zero in automatic
          batches and quota checks.
        - Restore - the cordons and taints of a run that was under way during the
          backup no longer come back.
        - The firewall rules and checks follow ``tunnelPort`` and ``tunnelProtocol``
          in ``kube_cilium_values``.
        - Upgrade - an etcd 3.5 member writes a Raft snapshot first. Without one,
          etcd 3.6 could lose a voter after two restarts, and serve no reads.
        - With cgroup v1, a reset also removes a container that was left frozen, instead
          of waiting 90 seconds for it.
        - '``node_kernel_modules`` adds to ``overlay`` and ``br_netfilter`` instead
          of replacing them. If you have set it, run ``cluster.yml`` before the next
          reboot.'
        - '``renew_certs.yml`` uses the inventory''s ``certificateValidityPeriod``
          instead of the one stored in the cluster.'
        - '``reset.yml`` and ``remove_node.yml`` stop the approver of kubelet certificates.
          It ran for up to two more minutes.'
      minor_changes:
        - A control plane that was off until its certificates expired renews them
          after the boot, including its kubelet's.
        - A renewal prints the new expiry dates.
        - Add-ons - ``kube_addon_images`` replaces any add-on's image.
        - Adoption - the new inventory turns off each default that would restart a
          component, and the report lists those lines.
        - Air-gapped installation - ``bundle.yml`` no longer needs the program ``zstd``.
        - Check - Certificates that are not yet valid are reported, and ``renew_certs.yml``
          renews them.
        - Check - The cordon and the taint of an unfinished run are reported as such.
        - Disaster recovery - ``cluster.yml -e kube_confirm_rejoin=HOST`` replaces
          an etcd member that stays unusable for any reason. ``check.yml`` prints
          that command, and quotes the member's log.
        - Install - preflight checks name the swap and conntrack settings that an
          LXC container needs, and a CPU that is too old for Calico.
        - Maintenance - ``kube_confirm_powered_off`` releases the StatefulSet pods
          and volumes of a dead node.
        - Network - ``cluster.yml`` ends only after TCP and UDP have reached the pod
          CIDR of each node (E2769).
        - Network - ``kube_network_port`` sets the tunnel port of flannel, Calico
          or Cilium, and the firewall rules follow it. The next run of ``cluster.yml``
          restarts flannel's pods once.
        - Nodes - The entry point ``join_secrets`` of the role ``control_plane`` validates
          its variables.
        - Output - The node list shows a cordon as ``Ready,SchedulingDisabled``.
        - Repair - ``cluster.yml -e kube_rebuild_hosts=HOST`` rebuilds the damaged
          state of containerd, the kubelet and the CNI plugin.
        - The snapshot timer no longer downloads etcdutl. Without it, a snapshot is
          verified by its digest and its number of keys.
        - Your own playbooks - A new guide shows the roles, join tokens, ``kube_apply``,
          ``kube_drain`` and ``etcd_snapshot`` at work.
        - '``check.yml`` reports versions, the last backups, what is due within 90
          days, known risks and the last runs.'
        - '``check.yml`` warns before a disk reaches the kubelet''s eviction threshold.'
        - '``node_sysctls`` and ``node_kernel_modules`` are validated (E1175, W1176),
          and a kubelet size below 1 MiB gets a warning (W1177).'
        - '``restore.yml --tags list`` lists the snapshots on the hosts, and ``kube_restore_snapshot``
          accepts one of their names or ``latest``. A backup is needed only if the
          hosts no longer have the snapshot''s keys.'
        - '``restore.yml -e kube_restore_namespaces=NAME`` creates the missing objects
          of a namespace from a snapshot or backup, and ``restore.yml --tags rehearse``
          opens a backup and reads every object. The cluster keeps running.'
        - '``restore.yml`` names the rotated keys that a backup brings back before
          it asks for the confirmation.'
        - '``upgrade.yml --tags download`` puts the packages and images on all hosts
          before the maintenance window, without beginning the upgrade.'
      release_summary: Not released yet. To update from 1.2.0, follow the breaking
        changes, then run ``cluster.yml --check --diff``. The formats of backups,
        snapshots and bundles are unchanged.
      removed_features:
        - Encryption - the warning W1097 is gone, because an unset ``kube_encrypt_secrets``
          means true.
        - Error codes - W0128 is no longer reported. Remove it from scripts that match
          on it.
        - Lab - ``python -m lab controller`` is gone. Run the command in the environment
          of ``make venv``, which has ansible-core 2.22.
      security_fixes:
        - Add-ons - ``gateway`` installs Traefik 3.7.23, which fixes several authentication
          bypasses. Run ``cluster.yml``.
        - Kubeconfigs and fetched backups are added to a ``.gitignore`` in their directory.
        - No role uses the loop variable ``item``. A loop over the role ``kubeconfig``
          granted access to a user named after a control plane. List the users with
          kubeconfig.yml, and revoke any such user.
        - Nodes with a public address drop packets to the tunnel port of flannel,
          Calico or Cilium that do not come from a node. The next run of ``cluster.yml``
          adds the filter, and ``kube_firewall=none`` removes it. The warning W0218
          is gone.
        - The directory of the ``local-storage`` volumes gets mode 0700, also on existing
          nodes.
    fragments:
      - approver.yml
      - bugs.yml
      - cause.yml
      - cert.yml
      - defaults.yml
      - download.yml
      - etcd_voters.yml
      - frozen.yml
      - groups.yml
      - leak.yml
      - node.yml
      - one-name.yml
      - open-backup.yml
      - pod-traffic.yml
      - probe.yml
      - public-interface.yml
      - reserved-names.yml
      - snapshots.yml
      - steps.yml
      - vxlan.yml
    release_date: '2027-01-10'

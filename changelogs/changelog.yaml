---
ancestor: 1.2.0
releases:
  2.0.0:
    changes:
      breaking_changes:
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
        - Disaster recovery - In the ``cluster_restore`` command that extracts the
          etcd CA key, replace ``of_other_host`` with ``from_host_archive``. Update
          your runbook if it has a copy of that command.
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
        - 'Playbooks - Copies of playbooks from before 1.2.0 fail, because the task
          files ``right``, ``together`` and ``require_reachable`` of the role ``preflight``,
          ``answer`` of ``renew_certs``, and ``earlier`` and ``lost`` of ``restore``
          are gone. So does a copy of the ``restore.yml`` of 1.2.0, which uses ``legacy_cleanup``.
          Replace each copy with an import, such as ``import_playbook: quorum.kubernetes.cluster``.'
        - Versions - The next ``cluster.yml`` rolls out flannel 0.29.0 with its plugin
          1.10.0-flannel1, Calico 3.32.4, Cilium 1.20.6, Helm 4.3.3, Kustomize 5.8.3,
          metrics-server 0.9.2 and cert-manager 1.21.4. To keep a version, set its
          ``kube_*_version``, ``kube_flannel_cni_plugin_image`` or ``kube_addon_images``.
          If you set a ``*_checksum`` or a URL for one of these defaults, or for etcd,
          also set its version.
        - etcd - New clusters and Kubernetes upgrades get etcd 3.5.37, 3.6.18 or 3.7.5,
          also from a mirror or another registry. Running clusters keep their version.
          Select another with ``kube_stacked_etcd_version`` or ``kube_etcd_version``.
      bugfixes:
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
      minor_changes:
        - Add-ons - ``kube_addon_images`` replaces any add-on's image.
        - Air-gapped installation - ``bundle.yml`` no longer needs the program ``zstd``.
      release_summary: Not released yet. To update from 1.2.0, follow the breaking
        changes, then run ``cluster.yml --check --diff``. The formats of backups,
        snapshots and bundles are unchanged.
      removed_features:
        - Error codes - W0128 is no longer reported. Remove it from scripts that match
          on it.
        - Lab - ``python -m lab controller`` is gone. Run the command in the environment
          of ``make venv``, which has ansible-core 2.22.
      security_fixes:
        - Add-ons - ``gateway`` installs Traefik 3.7.23, which fixes several authentication
          bypasses. Run ``cluster.yml``.
    release_date: '2027-01-08'

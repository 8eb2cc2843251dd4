---
release_summary: >-
  This release adopts existing kubeadm clusters, upgrades from Kubernetes 1.31 with one command, tries a minor version with a way
  back, and installs air-gapped sites from one file. Clusters and backups of 1.0.0 keep working. Read the breaking changes, which
  act on an unchanged inventory. Then run ``cluster.yml --check --diff`` and ``cluster.yml``, and take a new backup.
breaking_changes:
  - In ``kube_oidc``, a ``username_prefix`` of ``-`` now means no prefix, as for the API server's flag. If you bound roles to
    ``-NAME``, bind them to ``NAME`` before the next run.
  - >-
    ``extraEnvs``, ``dns.disabled``, ``proxy.disabled``, ``certificateValidityPeriod`` and ``encryptionAlgorithm`` in
    ``kube_cluster_configuration`` now reach an existing cluster. So do kubelet and kube-proxy settings such as
    ``conntrack.maxPerCore`` of 0, and their disabled feature gates. If one was ignored so far, the next ``cluster.yml``
    applies it, which may restart that component. Fields that cannot be applied are reported (W1025).
  - >-
    ``cluster.yml`` applies a changed ``kube_image_repository`` to a running cluster. If your inventory sets a value that
    was reported with W1025, the next run moves the cluster to it and restarts the control planes one at a time.
  - >-
    Settings in the ``vars`` of ``import_playbook``, in play variables and in role parameters reach the checks and the plan, not
    only the roles. If you set any there, run ``cluster.yml --check --diff`` first, because those that were ignored now take
    effect.
  - >-
    Settings of external etcd are written to one member at a time, and rolled back if that member fails. A wrong setting
    stopped one member and stayed in the files of all others. In your own playbooks, the ``etcd`` role's entry point
    ``restart`` now writes the settings of a running member; restarting the service yourself does not apply them.
  - >-
    ``kube_network_mtu`` is the MTU of pods with flannel too; they got 50 bytes less. If you have set it, the next ``cluster.yml``
    restarts flannel, and new pods get 50 bytes more, while ``flannel.1`` keeps its MTU until the node reboots. To keep the
    current MTU and avoid the restart, lower ``kube_network_mtu`` by 50 before that run.
  - containerd keeps its snapshotter unless ``kube_containerd_config`` sets one. To return to the default, set ``overlayfs``.
  - >-
    The first ``cluster.yml`` copies the CA key of external etcd to every member, without a restart, so that any member can be
    replaced without a backup (``docs/security.md`` states the trade-off). Version 1.0.0 then refuses the cluster (E2321). Until
    that run, only one member has the key: finish a rotation of ``etcd-ca`` first, and do not replace that member.
  - >-
    With Kubernetes 1.37, new clusters and upgrades get stacked etcd 3.7.1 instead of kubeadm's vulnerable 3.7.0, unless the
    images come from a mirror, another registry or a bundle. If you preload images, add ``etcd:3.7.1-0``, or set
    ``kube_stacked_etcd_version`` to 3.7.0.
  - >-
    These names are now settings. List a variable of your own with the same or a similar name in ``kube_own_variables``:
    ``kube_adopt_containerd``, ``kube_allow_vip_in_use``, ``kube_allow_workload_downtime``, ``kube_backup_from_member``,
    ``kube_break_lock``, ``kube_bundle``, ``kube_bundle_checksum``, ``kube_bundle_images``, ``kube_bundle_systems``,
    ``kube_confirm_lost``, ``kube_confirm_upgrade``, ``kube_kubeconfig_endpoint``, ``kube_rotate_jwks_pause``,
    ``kube_stacked_etcd_version``, ``kube_support_bundle``, ``kube_trusted_cas``, ``kube_upgrade_from``, ``kube_upgrade_trial``,
    ``kube_upgrade_via``.
minor_changes:
  - >-
    upgrade.yml - in a highly available cluster, the static pods of a control plane node restart together, which shortens the
    upgrade.
  - >-
    The ``timeline`` callback prints a failure once, names no host for a finding about the cluster, and omits idle phases. On a
    terminal, it wraps messages and prints suggested playbooks as commands.
  - >-
    Without the official packages, ``make lab`` uses a prebuilt Kubernetes 1.34. ``KUBERNETES=VERSION`` selects another version.
known_issues:
  - >-
    A host in FIPS mode cannot verify the fingerprints of control plane files that 1.0.0 wrote. Run ``cluster.yml`` once before
    you change these files; it restarts the components that read them.

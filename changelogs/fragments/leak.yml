---
breaking_changes:
  - Modules are pipelined unless the inventory or the Ansible configuration says otherwise. For hosts with sudo's ``requiretty``,
    set ``ansible_pipelining`` to ``false``.
  - cluster.yml and rotate.yml stop if git tracks the admin kubeconfig (E0924). Run ``git rm --cached`` on it, and rotate the CA if it
    was committed.
  - cluster.yml and rotate.yml stop if the admin kubeconfig belongs to another cluster (E0914). Set ``kube_kubeconfig_path`` for each
    inventory. reset.yml and kubeconfig.yml leave the files of other clusters alone.
  - backup.yml fails after the backup if its only copy outside the cluster is deleted with the CI or AWX job (E2398). Set
    ``kube_backup_repository`` or ``kube_backup_fetch_directory``.
  - A security, backup or CNI setting in a file that Ansible does not load (E0926), or under another tool's name (E0907), stops the
    installation of a new cluster. Move or rename it, or list it in ``kube_own_groups`` or ``kube_own_variables``.
  - A new OIDC issuer cannot share the default prefix with another (E0759). Set its ``username_prefix`` and ``groups_prefix``.
  - bundle.yml records each checksum in ``bundle-checksums.txt`` beside the inventory, and runs accept only those for that Kubernetes
    version. To use another bundle of the version, set ``kube_bundle_checksum``.
  - keepalived accepts VRRP only from its peers. Add a load balancer in a run that includes all others (E0478).
security_fixes:
  - Kubeconfigs and fetched backups are added to a ``.gitignore`` in their directory.
  - The directory of the ``local-storage`` volumes gets mode 0700, also on existing nodes.
  - No role uses the loop variable ``item``. A loop over the role ``kubeconfig`` granted access to a user named after a control plane.
    List the users with kubeconfig.yml, and revoke any such user.

---
minor_changes:
  - reset.yml shows the cluster's name, endpoint, age and hosts before the confirmation. A host of another cluster is wiped
    only with ``-e kube_confirm_reset=NAME,HOST``.
  - The error reference lists the host checks of each playbook.
bugfixes:
  - Every playbook that changes a cluster refuses one whose name is not ``kube_cluster_name`` (E1023), and the nodes, etcd hosts
    and load balancers of another cluster (E1007).
  - If the first control plane belongs to another cluster, E1007 names it instead of all other nodes.
  - If one host refuses ``reset.yml --limit``, no host is reset.
  - Retention and ``kube_restore_from_repository=latest`` skip the backups of another cluster with the same name. Retention also
    keeps backups of earlier versions that the current passphrase does not open.

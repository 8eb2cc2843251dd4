---
minor_changes:
  - >-
    cluster.yml - replace load balancers, control planes, etcd members and workers during an unfinished upgrade or key rotation.
    Such a run only repairs, and warns that changes are postponed (W1034).
  - Refusals about the state of a cluster print the commands that lead out of it.
bugfixes:
  - >-
    restore.yml - after restoring a backup from before an upgrade, update ``kubeadm-config``, CoreDNS and kube-proxy to the running
    version. Nodes could not rejoin, and a later upgrade dropped newer API server flags.
  - upgrade.yml - upgrade CoreDNS and kube-proxy even if the last control plane was replaced or removed during the upgrade.
  - cluster.yml - add a third etcd member before applying changes, because neither of two members may restart.

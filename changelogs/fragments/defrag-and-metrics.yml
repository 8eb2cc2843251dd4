---
minor_changes:
  - defrag.yml - compacts and defragments etcd one member at a time, clears a NOSPACE alarm, and can raise the quota of a full etcd.
  - >-
    ``kube_etcd_quota_mib`` and ``kube_etcd_config`` apply to stacked etcd too. If an inventory already sets them, the next
    ``cluster.yml`` validates and applies them. A quota that is too small for the database is refused (E1120).
  - kube_metrics - lets Prometheus reach the controller manager, scheduler, etcd and kube-proxy.
  - check.yml - ``kube_check_metrics`` writes the conditions in Prometheus' text format.
bugfixes:
  - >-
    Enabling encryption at rest can defragment an etcd of two members, drains each API server from the load balancers while its
    member is defragmented, and no longer compacts an unmanaged external etcd.

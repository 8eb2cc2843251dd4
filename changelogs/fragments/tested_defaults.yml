---
minor_changes:
  - >-
    With Kubernetes 1.37, new clusters and upgrades get etcd 3.7.3 instead of 3.7.1. Running clusters, mirrors and existing bundles
    keep their version. If you preload images, add ``etcd:3.7.3-0``, or set ``kube_stacked_etcd_version``.
bugfixes:
  - >-
    An unchanged ``kube_network_mtu`` no longer raises the MTU of a running flannel (W1025). If it is set and already applied, the
    first ``cluster.yml`` annotates flannel's ConfigMap, without a restart.
  - >-
    Without ``kube_cluster_name``, ``backup.yml`` warns instead of stopping at a cluster with another name (E1023), and names the
    backup after that cluster.
  - >-
    Calico's pods have a network on nodes without an IPv4 default route. Unless the CNI plugin is flannel or Cilium, the first
    ``cluster.yml`` adds a route to ``169.254.1.1`` on those nodes.
  - A playbook no longer selects hosts by the groups of an earlier playbook in the same run.
  - "``patch.yml`` skips the former CRI-O repositories on pkgs.k8s.io, whose key has expired."
  - "``check.yml`` reads exited containers with crictl 1.30."
  - A drain recognizes admission webhooks whose rules name ``pods/*``.
  - A containerd hand-over that fails to download 2.0, which Docker has not packaged, advises a target that does not need it.

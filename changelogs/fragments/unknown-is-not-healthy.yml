---
minor_changes:
  - >-
    ``cluster.yml`` restores deleted objects of kubeadm: CoreDNS, kube-proxy, the ClusterRoleBinding
    ``kubeadm:cluster-admins``, and the ConfigMaps ``kubeadm-config``, ``kubelet-config`` and ``cluster-info`` with their
    RBAC objects. ``check.yml`` reports them as ``KubeadmObjectsExist``.
bugfixes:
  - >-
    A probe or API query that failed is reported with its reason. ``check.yml`` no longer says "All well" then (condition
    ``ProbesSucceed``), and ``cluster.yml`` and ``upgrade.yml`` no longer skip changes and checks (E1080, E1081, W1082).
  - >-
    A run no longer waits for CoreDNS with ``dns.disabled`` or before an external cloud provider is installed, nor for
    pods on nodes that are down. It fetches the kubeconfig before it waits.
  - >-
    A node counts as Ready only with a recent heartbeat, and a build ends only when the endpoints of ``kube-dns`` are final.
  - >-
    ``check.yml`` finds pods with failing probes in any number of namespaces, and reads only the pods that events name.

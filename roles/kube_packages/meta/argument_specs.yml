---
argument_specs:
  main:
    short_description: Install pinned versions of the Kubernetes packages and the container runtime
    options:
      kube_packages_node: &node
        type: bool
        default: true
        description: Whether the host is a node. Otherwise only O(kube_packages_required) and O(kube_packages_more) are installed.
      kube_packages_required:
        type: list
        elements: dict
        default: []
        description: Distribution packages that the cluster needs on this host, such as haproxy. The playbooks set this variable.
      kube_packages_allow_downgrade:
        type: bool
        default: false
        description: >-
          Whether a newer containerd.io, kubeadm, kubelet or kubectl is downgraded. The playbooks allow it on hosts that are not nodes yet.
      kube_packages_more:
        type: list
        elements: dict
        default: []
        description: >-
          Additional distribution packages, each with a C(name) and an optional C(version). Use this to pin a required package.
      kube_packages_only:
        type: list
        elements: str
        default: []
        description: The node packages to install. If empty, all node packages are installed.
      kube_packages_fetch:
        type: bool
        default: false
        description: Whether to download, without installing, the node packages that are not in O(kube_packages_only).
      kube_packages_os:
        type: dict
        default: {}
        description: >-
          Distribution of the host as C(id) and C(codename), which replace C({os}) and C({codename}) in URLs, and as C(family):
          C(debian), the default, or C(redhat).
      kube_packages_lock_timeout: &lock_timeout
        type: int
        default: 300
        description: Seconds to wait for the package manager's lock. On hosts that are not nodes yet, the playbooks wait 900 seconds.
      kube_packages_version:
        type: str
        description: Version of kubeadm, kubelet and kubectl, such as C(1.37.1).
      kube_packages_containerd_version:
        type: str
        description: >-
          Version of containerd.io. C(*) matches any suffix. If C(kube_containerd_version) is not set, the playbooks keep
          the installed version as long as it is supported.
  removable:
    short_description: Fail if other packages depend on the packages to remove (internal)
    options: &unwanted
      kube_packages_node: *node
      kube_packages_unwanted:
        type: list
        elements: dict
        default: []
        description: Additional packages to remove, in the format of O(absent) of M(quorum.kubernetes.host_packages).
      kube_packages_lock_timeout: *lock_timeout
  absent:
    short_description: Purge the packages, their leftovers and their repositories (internal)
    options: *unwanted

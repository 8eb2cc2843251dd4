---
argument_specs:
  main:
    short_description: Restore deleted API objects that kubeadm installed (internal)
    options:
      repair_control_plane:
        type: str
        description: Control plane on which kubeadm runs.
      repair_documents:
        type: list
        elements: dict
        default: []
        description: kubeadm's ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration from the inventory.
      repair_unmanaged_network:
        type: bool
        default: false
        description: Whether the cluster uses a CNI plugin that this collection does not manage. Such a plugin may replace kube-proxy.
      repair_joins:
        type: bool
        default: false
        description: Whether a node is about to join. A join requires all RBAC objects for bootstrap tokens.

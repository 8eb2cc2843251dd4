---
argument_specs:
  main:
    short_description: Cordon and drain a node (internal)
    options: &options
      maintenance_node_name:
        type: str
        description: Name of the node in Kubernetes.
      maintenance_speaker:
        type: str
        description: Control plane on which kubectl runs.
      maintenance_nodes:
        type: list
        elements: str
        default: []
        description: Inventory names of all control planes and workers.
      maintenance_control_planes:
        type: list
        elements: str
        default: []
        description: Inventory names of all control planes.
      maintenance_local_etcd:
        type: bool
        default: true
        description: Whether control planes run a stacked etcd member.
  check:
    short_description: Check that the hosts are nodes and include at most one control plane (internal)
    options: *options
  end:
    short_description: Wait until a node is Ready and uncordon it (internal)
    options: *options

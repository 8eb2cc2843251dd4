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
      maintenance_hosts:
        type: raw
        description: All hosts to drain in this run, as a list or separated by commas.
      maintenance_powered_off:
        type: raw
        description: Those of them that are confirmed as powered off.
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
      maintenance_empty_dir:
        type: bool
        description: Whether pods with emptyDir volumes are evicted too. Their data is lost.
      maintenance_allow_downtime:
        type: bool
        description: Whether to only warn about rejected replacement pods and about workloads that do not recover.
      maintenance_unmanaged:
        type: bool
        description: Whether to evict pods that have no controller to recreate them.
      maintenance_timeout:
        type: int
        description: Timeout for draining a node, in seconds.
  check:
    short_description: Check that the hosts are nodes and include at most one control plane (internal)
    options: *options
  end:
    short_description: Wait until a node is Ready and uncordon it (internal)
    options: *options

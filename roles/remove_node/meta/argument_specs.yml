---
argument_specs:
  main:
    short_description: Remove a node from a running cluster (internal)
    options: &options
      remove_node_hosts:
        type: raw
        description: All hosts that are removed in this run, as a list or separated by commas.
      remove_node_cluster_name:
        type: str
        description: Name of the cluster.
      remove_node_nodes:
        type: list
        elements: str
        default: []
        description: Inventory names of all control planes and workers.
      remove_node_speakers:
        type: list
        elements: str
        default: []
        description: Remaining control planes with a ready API server. kubectl runs on the first one.
      remove_node_load_balancers:
        type: list
        elements: str
        default: []
        description: Hosts that run HAProxy in front of the API servers.
      remove_node_local_etcd:
        type: bool
        default: true
        description: Whether control planes run a stacked etcd member.
      remove_node_empty_dir:
        type: bool
        description: Whether pods with emptyDir volumes are evicted too. Their data is lost.
      remove_node_allow_downtime:
        type: bool
        description: Whether to only warn about rejected replacement pods and about workloads that do not recover.
      remove_node_unmanaged:
        type: bool
        description: Whether to evict pods that have no controller to recreate them.
      remove_node_drain_timeout:
        type: int
        description: Timeout for draining a node, in seconds.
      remove_node_keep_snapshots:
        type: bool
        description: Whether the etcd snapshots, which are not encrypted, stay on a removed host.
      remove_node_snapshot_directory:
        type: str
        description: Directory of the snapshots on the host.
      remove_node_timeout:
        type: int
        default: 300
        description: Timeout in seconds for C(kubeadm reset), and for the health check after a control plane is removed.
  check:
    short_description: Check that the hosts are in the inventory (internal)
    options: *options
  plan:
    short_description: Check that all hosts can be removed, and plan the steps (internal)
    options: *options
  sort:
    short_description: Group the hosts by removal type (internal)
    options: *options
  speaker:
    short_description: Find the remaining control planes with a ready API server (internal)
    options: *options
  report:
    short_description: Show the next steps (internal)
    options: *options

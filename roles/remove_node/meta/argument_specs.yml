---
argument_specs:
  main:
    short_description: Remove a node from a running cluster (internal)
    options: &options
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

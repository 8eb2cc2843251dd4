---
argument_specs:
  main:
    short_description: Run preflight checks and plan the changes for each host (internal)
    options:
      preflight_purpose:
        type: str
        choices: [build, upgrade, maintain, restore]
        default: build
        description: The playbook's operation, which selects the checks.
      preflight_node_name:
        type: str
        description: Name of the node in Kubernetes.
      preflight_api_port:
        type: int
        description: Port of the API server.
      preflight_endpoint:
        type: str
        description: External load balancer as C(host:port). Leave it empty if there is no external load balancer.
      preflight_resolver_file:
        type: str
        description: The resolv.conf for pods, if it is not the host's default.
      preflight_paths:
        type: list
        elements: path
        default: [/var/lib/etcd, /var/lib/containerd, /var/lib/kubelet]
        description: Directories whose free space is checked.
      preflight_snapshot_paths:
        type: list
        elements: path
        description: Directories of scheduled etcd snapshots, whose capacity is checked.
      preflight_control_planes: &control_planes
        type: list
        elements: str
        default: []
        description: Control planes on which C(tasks_from=lock) acquires the lock.
  lock:
    short_description: Acquire the lock on all control planes, for playbooks without a plan (internal)
    options:
      preflight_control_planes: *control_planes
  downloads:
    short_description: List the downloads without connecting to any host (internal)

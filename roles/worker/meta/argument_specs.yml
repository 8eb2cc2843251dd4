---
argument_specs:
  main:
    short_description: Join hosts as workers, all at once
    options:
      worker_node_name:
        type: str
        description: Kubernetes node name.
      worker_node_ip:
        type: str
        default: ""
        description: Primary IP of the node.
      worker_node_ips:
        type: list
        elements: str
        default: []
        description: All node IPs, primary first; a dual-stack node has two. If empty, only the primary IP is used.
      worker_clean:
        type: bool
        default: false
        description: Whether to clean up after an interrupted kubeadm run on this host first.
      worker_first_control_plane:
        type: str
        default: ""
        description: Inventory name of the control plane that creates the bootstrap token.
      worker_endpoint:
        type: str
        default: ""
        description: API endpoint as C(host:port).
      worker_documents:
        type: list
        elements: dict
        default: []
        description: >-
          The cluster's kubeadm configuration. A running worker gets its kubelet settings from it. A join uses it
          only if it contains a JoinConfiguration.
      worker_timeout:
        type: int
        default: 600
        description: Timeout for kubeadm on this host, in seconds.

---
argument_specs:
  main:
    short_description: Join hosts as workers, all at once
    options:
      worker_node_name:
        type: str
        description: Name of the node in Kubernetes.
      worker_node_ip:
        type: str
        default: ""
        description: Address of the node.
      worker_node_ips:
        type: list
        elements: str
        default: []
        description: All addresses of the node, the one above first. Dual stack has two. Empty means that one alone.
      worker_clean:
        type: bool
        default: false
        description: Whether the role first removes what an interrupted attempt left on this host.
      worker_first_control_plane:
        type: str
        default: ""
        description: Inventory name of the control plane that makes the token.
      worker_endpoint:
        type: str
        default: ""
        description: Endpoint of the API as C(host:port).
      worker_documents:
        type: list
        elements: dict
        default: []
        description: >-
          kubeadm's configuration of the whole cluster. A running worker gets the kubelet's settings from it. A join uses it
          only if it has a JoinConfiguration.
      worker_version:
        type: str
        description: Version of Kubernetes, three numbers.
      worker_kubelet_extra_args:
        type: list
        elements: dict
        description: Further flags of the kubelet, each with C(name) and C(value).
      worker_ignore_preflight_errors:
        type: list
        elements: str
        description: Names of kubeadm's own checks whose errors are ignored.
      worker_timeouts:
        type: dict
        description: kubeadm's own timeouts.
      worker_timeout:
        type: int
        default: 600
        description: Seconds that kubeadm may take on this host.

---
argument_specs:
  main:
    short_description: Install the pod network
    options:
      network_verify_traffic:
        type: bool
        default: true
        description: >-
          Whether to roll back a change if the first updated node loses pod connectivity. Set this to false for a change that
          works only once all nodes have it, such as a different tunnel protocol.
      network_nodes:
        type: list
        elements: dict
        description: All nodes of the cluster. The Cilium operator gets one replica on a single node, and two otherwise.
      network_api_endpoint:
        type: str
        description: Address of the API servers as C(host:port). Cilium needs it when there is no kube-proxy.
      network_without_kube_proxy:
        type: bool
        description: Whether Cilium replaces kube-proxy.

---
argument_specs:
  main:
    short_description: Renew the certificates of one control plane (internal)
    options: &options
      renew_certs_node_name:
        type: str
        description: Kubernetes node name.
      renew_certs_load_balancers:
        type: list
        elements: str
        default: []
        description: Hosts that run haproxy in front of the API servers.
      renew_certs_local_etcd:
        type: bool
        default: true
        description: Whether the control plane runs an etcd member.
      renew_certs_documents:
        type: list
        elements: dict
        default: []
        description: The cluster's kubeadm configuration. It sets the lifetime and key algorithm of new certificates.
      renew_certs_timeout:
        type: int
        default: 300
        description: Seconds to wait for the new static pods, and for a healthy cluster.
  report:
    short_description: Show a host's certificates and their remaining validity (internal)
    options: *options

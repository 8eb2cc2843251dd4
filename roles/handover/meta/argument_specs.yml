---
argument_specs:
  main:
    short_description: Label the nodes, wait until the cluster is healthy, and fetch the admin kubeconfig (internal)
    options:
      handover_nodes:
        type: list
        elements: dict
        default: []
        description: The nodes to label and wait for, each with C(name), C(labels), C(taints) and C(control_plane_taint).
      handover_dns_disabled:
        type: bool
        description: Whether kubeadm's CoreDNS add-on is disabled. If true, the role does not wait for CoreDNS.
      handover_endpoint:
        type: str
        default: ""
        description: API endpoint as C(host:port), for the summary at the end.
      handover_former_endpoints:
        type: list
        elements: str
        default: []
        description: API endpoints that this run has replaced, for the summary at the end.
      handover_admin_endpoint:
        type: str
        default: ""
        description: Endpoint in the admin kubeconfig.
      handover_admin_host:
        type: str
        description: Control plane from which the admin kubeconfig is fetched. The playbooks always choose the same host.
      handover_timeout:
        type: int
        default: 600
        description: Seconds to wait until all nodes are Ready and CoreDNS is available.
      handover_cloud_timeout:
        type: int
        default: 300
        description: Seconds to wait until an external cloud provider has initialized all nodes. V(0) skips the wait.
      handover_verify_traffic:
        type: bool
        default: true
        description: Whether TCP and UDP must pass between the pod CIDRs of the nodes at the end of C(cluster.yml).

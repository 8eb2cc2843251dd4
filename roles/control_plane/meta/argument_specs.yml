---
argument_specs:
  main:
    short_description: Initialize the first control plane of a cluster, or join an additional one
    options:
      control_plane_action:
        type: str
        choices: [init, join_control_plane]
        default: init
        description: Whether this host initializes the cluster or joins it.
      control_plane_node_name: &node_name
        type: str
        description: Kubernetes node name.
      control_plane_node_ip: &node_ip
        type: str
        default: ""
        description: Primary IP of the node, which its API server advertises.
      control_plane_node_ips:
        type: list
        elements: str
        default: []
        description: All node IPs, primary first; a dual-stack node has two. If empty, only the primary IP is used.
      control_plane_schedulable:
        type: bool
        default: false
        description: Whether workloads may run on the node. If true, the node does not get the control-plane taint.
      control_plane_restarts:
        type: bool
        description: >-
          Whether C(tasks_from=change) may restart components. If so, the other control planes must be healthy, and this one is
          drained from the load balancers. The default comes from the plan.
      control_plane_clean:
        type: bool
        default: false
        description: Whether to clean up after an interrupted kubeadm run on this host first.
      control_plane_forget_member:
        type: bool
        description: Whether to remove a stale etcd member with this host's name before the join.
      control_plane_join_as: &join_as
        type: str
        choices: [control_plane, worker]
        default: worker
        description: The node type for which C(join_secrets) writes a JoinConfiguration.
      control_plane_join_file: &join_file
        type: path
        default: /root/kubeadm-join.yaml
        description: File to which C(join_secrets) writes that configuration.
      control_plane_first: &first
        type: str
        description: Inventory name of a healthy control plane. It creates the bootstrap token and the certificate key.
      control_plane_endpoint: &endpoint
        type: str
        default: ""
        description: API endpoint as C(host:port).
      control_plane_sans:
        type: list
        elements: str
        default: []
        description: Additional SANs for the API server certificate.
      control_plane_documents:
        type: list
        elements: dict
        default: []
        description: >-
          The cluster's kubeadm configuration. C(tasks_from=change) applies it to a running control plane. An init or join uses
          it if it contains an InitConfiguration or JoinConfiguration, and otherwise builds one from the role's variables.
      control_plane_load_balancers: &load_balancers
        type: list
        elements: str
        default: []
        description: Hosts that run haproxy in front of this control plane. Its API server is drained from haproxy during a change.
      control_plane_etcd_endpoints:
        type: list
        elements: str
        default: []
        description: Client URLs of external etcd. If empty, the cluster uses stacked etcd.
      control_plane_timeout:
        type: int
        default: 900
        description: Timeout for kubeadm on this host, in seconds.
      control_plane_gate_timeout: &gate_timeout
        type: int
        default: 300
        description: Seconds to wait until the cluster is healthy enough to add a control plane, or to take this one out of service.
  join_secrets:
    short_description: Write the configuration for a manual kubeadm join
    options:
      control_plane_node_name: *node_name
      control_plane_node_ip: *node_ip
      control_plane_join_as: *join_as
      control_plane_join_file: *join_file
      control_plane_first: *first
      control_plane_endpoint: *endpoint
  leave:
    short_description: Take a running control plane out of service (internal)
    options:
      control_plane_node_name: *node_name
      control_plane_load_balancers: *load_balancers
      control_plane_local_etcd:
        type: bool
        description: Whether this control plane runs a reachable etcd member. If so, etcd must keep its quorum without that member.
      control_plane_return_timeout: &return_timeout
        type: int
        default: 60
        description: Seconds to wait until the load balancers route to this control plane again. With 0, the role does not wait.
      control_plane_gate_timeout: *gate_timeout
  come_back:
    short_description: Return a control plane to service (internal)
    options:
      control_plane_node_name: *node_name
      control_plane_load_balancers: *load_balancers
      control_plane_return_timeout: *return_timeout

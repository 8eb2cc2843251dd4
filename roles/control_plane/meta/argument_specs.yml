---
argument_specs:
  main:
    short_description: Initialise the first control plane of a cluster, or join another one
    options:
      control_plane_action:
        type: str
        choices: [init, join_control_plane]
        default: init
        description: Whether this host starts the cluster or joins it.
      control_plane_node_name: &node_name
        type: str
        description: Name of the node in Kubernetes.
      control_plane_node_ip:
        type: str
        default: ""
        description: Address of the node, and of its API server.
      control_plane_node_ips:
        type: list
        elements: str
        default: []
        description: All addresses of the node, the one above first. Dual stack has two. Empty means that one alone.
      control_plane_schedulable:
        type: bool
        default: false
        description: Whether ordinary pods may run on the node. Then it gets no control-plane taint.
      control_plane_restarts:
        type: bool
        description: >-
          Whether C(tasks_from=change) may restart something. Then the others must be healthy, and load balancers send no
          requests here. By default it is what the plan says.
      control_plane_overwrite_manual_changes:
        type: bool
        description: Whether C(tasks_from=change) removes flags and mounts that were added to a manifest by hand.
      control_plane_clean:
        type: bool
        default: false
        description: Whether the role first removes what an interrupted attempt left on this host.
      control_plane_forget_member:
        type: bool
        description: Whether a member of etcd with this host's name is removed before the join. It must be a leftover.
      control_plane_join_as:
        type: str
        choices: [control_plane, worker]
        default: worker
        description: What the host will be for which C(join_secrets) writes kubeadm's configuration.
      control_plane_join_file:
        type: path
        default: /root/kubeadm-join.yaml
        description: File to which C(join_secrets) writes that configuration.
      control_plane_first:
        type: str
        description: Inventory name of a control plane that works. It makes the token and the key with which others join.
      control_plane_endpoint:
        type: str
        default: ""
        description: Endpoint of the API as C(host:port).
      control_plane_sans:
        type: list
        elements: str
        default: []
        description: Names and addresses in the API server's certificate.
      control_plane_documents:
        type: list
        elements: dict
        default: []
        description: >-
          kubeadm's configuration of the whole cluster. A running control plane gets what is different. An init or join uses
          it only if it has an InitConfiguration or JoinConfiguration.
      control_plane_load_balancers: &load_balancers
        type: list
        elements: str
        default: []
        description: Hosts whose haproxy sends requests to this control plane. It sends none while the control plane is changed.
      control_plane_etcd_endpoints:
        type: list
        elements: str
        default: []
        description: Client URLs of external etcd. Empty means that each control plane has a member of etcd.
      control_plane_version:
        type: str
        description: Version of Kubernetes, three numbers.
      control_plane_cluster_name:
        type: str
        description: Name of the cluster.
      control_plane_api_port:
        type: int
        description: Port of the API server.
      control_plane_image_repository:
        type: str
        description: Registry of Kubernetes' images.
      control_plane_pod_subnet:
        type: str
        description: Pod range. For dual stack two, with a comma between.
      control_plane_service_subnet:
        type: str
        description: Service range. For dual stack two, with a comma between.
      control_plane_node_cidr_mask:
        type: int
        description: Prefix length of each node's part of the IPv4 pod range.
      control_plane_node_cidr_mask_ipv6:
        type: int
        description: Prefix length of each node's part of the IPv6 pod range.
      control_plane_dns_domain:
        type: str
        description: DNS domain of services.
      control_plane_proxy_mode:
        type: str
        choices: [iptables, nftables, ipvs]
        description: Mode of kube-proxy.
      control_plane_apiserver_extra_args:
        type: list
        elements: dict
        description: Further flags of the API server, each with C(name) and C(value).
      control_plane_controller_manager_extra_args:
        type: list
        elements: dict
        description: Further flags of the controller manager, each with C(name) and C(value).
      control_plane_scheduler_extra_args:
        type: list
        elements: dict
        description: Further flags of the scheduler, each with C(name) and C(value).
      control_plane_leader_election:
        type: dict
        description: Leases of the controller manager and the scheduler as C(leaseDuration), C(renewDeadline) and C(retryPeriod).
      control_plane_kubelet_extra_args:
        type: list
        elements: dict
        description: Further flags of the kubelet, each with C(name) and C(value).
      control_plane_kubelet_config:
        type: dict
        description: Your settings for the KubeletConfiguration. They are merged over the defaults.
      control_plane_proxy_config:
        type: dict
        description: Your settings for the KubeProxyConfiguration. They are merged over the defaults.
      control_plane_cluster_configuration:
        type: dict
        description: Your settings for kubeadm's ClusterConfiguration. They are merged over the defaults.
      control_plane_ignore_preflight_errors:
        type: list
        elements: str
        description: Names of kubeadm's own checks whose errors are ignored.
      control_plane_timeouts:
        type: dict
        description: kubeadm's own timeouts.
      control_plane_timeout:
        type: int
        default: 900
        description: Seconds that kubeadm may take on this host.
      control_plane_gate_timeout: &gate_timeout
        type: int
        default: 300
        description: Seconds to wait until the cluster is healthy enough to add a control plane, or to do without this one.
  leave:
    short_description: Take a living control plane out of service
    options:
      control_plane_node_name: *node_name
      control_plane_load_balancers: *load_balancers
      control_plane_local_etcd:
        type: bool
        description: Whether this control plane has a member of etcd that answers. The other members must do without it for a time.
      control_plane_return_timeout: &return_timeout
        type: int
        default: 60
        description: Seconds to wait until the load balancers send requests to it again. 0 does not wait.
      control_plane_gate_timeout: *gate_timeout
  come_back:
    short_description: Put a control plane back into service
    options:
      control_plane_node_name: *node_name
      control_plane_load_balancers: *load_balancers
      control_plane_return_timeout: *return_timeout

---
argument_specs:
  main:
    short_description: Install the pod network
    options:
      network_plugin:
        type: str
        choices: [flannel, calico, cilium, manifests, none]
        description: The CNI plugin to install.
      network_manifests:
        type: list
        elements: path
        description: Manifest files of your own pod network, on the controller.
      network_pod_subnet:
        type: str
        description: Pod CIDR. For dual-stack, two CIDRs separated by a comma.
      network_service_subnet:
        type: str
        description: Service CIDR, or both with dual stack.
      network_dns_domain:
        type: str
        description: DNS domain of the cluster.
      network_mtu:
        type: int
        description: MTU of pods, without tunnel headers. With 0, the CNI plugin detects the MTU.
      network_tunnel_port:
        type: int
        description: UDP port of the tunnel. With 0, the CNI plugin uses its default.
      network_verify_traffic:
        type: bool
        default: true
        description: >-
          Whether to roll back a change if the first updated node loses pod connectivity. Set this to false for a change that
          works only once all nodes have it, such as a different tunnel protocol.
      network_flannel_version:
        type: str
        description: Version of flannel.
      network_flannel_image:
        type: str
        description: Image of flannel. C({version}) is substituted.
      network_flannel_cni_plugin_image:
        type: str
        description: Image of flannel's CNI plugin.
      network_flannel_interface:
        type: str
        description: Interface or address that flannel uses between nodes. By default it is the one with the default route.
      network_policies:
        type: bool
        description: Whether flannel's pods enforce NetworkPolicies.
      network_policies_image:
        type: str
        description: Image of kube-router, which enforces them.
      network_calico_version:
        type: str
        description: Version of Calico.
      network_calico_vxlan:
        type: str
        choices: [Always, CrossSubnet]
        description: Whether pod traffic is encapsulated in VXLAN between all nodes, or only across subnets.
      network_calico_ip_autodetection:
        type: str
        description: Calico's IP_AUTODETECTION_METHOD. If empty, Calico uses its default method, first-found.
      network_calico_manifest_url:
        type: str
        description: URL of the upstream C(calico-vxlan.yaml). C({version}) is substituted.
      network_calico_manifest_checksum:
        type: str
        description: Checksum of that manifest as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      network_cilium_version:
        type: str
        description: Version of Cilium.
      network_cilium_hubble:
        type: bool
        description: Whether to enable Hubble, Cilium's network observability.
      network_cilium_values:
        type: dict
        description: Values for Cilium's chart, which override the role's values.
      network_cilium_chart_url:
        type: str
        description: URL of Cilium's chart archive. C({version}) is substituted.
      network_cilium_chart_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      network_overwrite_manual_changes:
        type: bool
        description: Whether to overwrite the settings of a Cilium installation that another tool manages.
      network_helm_version:
        type: str
        description: Version of Helm, which renders the chart.
      network_helm_archive_url:
        type: str
        description: URL of the Helm release archive. C({version}) and C({arch}) are substituted.
      network_helm_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      network_kubernetes_version:
        type: str
        description: Version of Kubernetes for which the chart is rendered.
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

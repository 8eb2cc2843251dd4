---
argument_specs:
  main:
    short_description: Install the pod network
    options:
      network_plugin:
        type: str
        choices: [flannel, calico, cilium, manifests, none]
        description: Which pod network is installed.
      network_manifests:
        type: list
        elements: path
        description: Manifest files of your own pod network, on the controller.
      network_pod_subnet:
        type: str
        description: Pod range. For dual stack two, with a comma between.
      network_dns_domain:
        type: str
        description: DNS domain of the cluster.
      network_mtu:
        type: int
        description: MTU of the pod network. With 0 the plugin finds it.
      network_verify_traffic:
        type: bool
        default: true
        description: >-
          Whether a change is rolled back if its canary node loses the pod network. Turn it off for a change with which
          nodes reach each other only when all of them have it, such as another tunnel protocol.
      network_flannel_version:
        type: str
        description: Version of flannel.
      network_flannel_image:
        type: str
        description: Image of flannel. C({version}) is filled in.
      network_flannel_cni_plugin_image:
        type: str
        description: Image of flannel's CNI plugin.
      network_flannel_interface:
        type: str
        description: Interface or address that flannel uses between nodes. By default it is the one with the default route.
      network_calico_version:
        type: str
        description: Version of Calico.
      network_calico_vxlan:
        type: str
        choices: [Always, CrossSubnet]
        description: Whether pods' packets travel in VXLAN between all nodes, or only between those of different subnets.
      network_calico_ip_autodetection:
        type: str
        description: Calico's IP_AUTODETECTION_METHOD. Empty means Calico's own default, first-found.
      network_calico_manifest_url:
        type: str
        description: Calico's own C(calico-vxlan.yaml). C({version}) is filled in.
      network_calico_manifest_checksum:
        type: str
        description: Checksum of that manifest as C(sha256:HEX), if the collection does not know it.
      network_cilium_version:
        type: str
        description: Version of Cilium.
      network_cilium_hubble:
        type: bool
        description: Whether Hubble shows the connections of pods.
      network_cilium_values:
        type: dict
        description: Values for Cilium's chart, merged over those of the role.
      network_cilium_chart_url:
        type: str
        description: Archive of Cilium's chart. C({version}) is filled in.
      network_cilium_chart_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX), if the collection does not know it.
      network_overwrite_manual_changes:
        type: bool
        description: Whether to change the settings of a Cilium that somebody else installed.
      network_helm_version:
        type: str
        description: Version of helm, which renders the chart.
      network_helm_archive_url:
        type: str
        description: Release archive of helm. C({version}) and C({arch}) are filled in.
      network_helm_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX), if the collection does not know it.
      network_kubernetes_version:
        type: str
        description: Version of Kubernetes for which the chart is rendered.
      network_nodes:
        type: list
        elements: dict
        description: All nodes of the cluster. With one node Cilium's operator has one pod, otherwise two.
      network_api_endpoint:
        type: str
        description: Address of the API servers as C(host:port). Cilium needs it when there is no kube-proxy.
      network_without_kube_proxy:
        type: bool
        description: Whether Cilium does the work of kube-proxy.

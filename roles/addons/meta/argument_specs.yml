---
argument_specs:
  main:
    short_description: Install the selected add-ons and remove all others (internal)
    options:
      addons_names:
        type: list
        elements: str
        description: Names of the add-ons to install.
      addons_images:
        type: dict
        description: The images to use instead of the defaults, by the repository of the default.
      addons_mirror:
        type: str
        description: URL prefix of a mirror for manifests. If empty, they are downloaded from upstream.
      addons_load_balancer_addresses:
        type: list
        elements: str
        description: Unused IP ranges for Services of type LoadBalancer.
      addons_control_planes_answer:
        type: bool
        description: Whether control planes also announce LoadBalancer IPs. Enable this if they run workloads.
      addons_measured_nodes:
        type: list
        elements: str
        description: The nodes for which metrics-server must report metrics. If empty, it must report them for all Ready nodes.
      addons_wait:
        type: bool
        description: Whether to wait until the add-ons are ready, which requires a pod network.
      addons_timeout:
        type: int
        description: Seconds to wait for each add-on to become ready.
  certificates:
    short_description: Run the approver of kubelet serving certificates on a control plane (internal)
    options:
      addons_kubelets:
        type: dict
        description: The IP addresses that each kubelet's serving certificate may contain, by node name. If empty, the approver is removed.
  tools:
    short_description: Install the selected command-line tools and remove all others (internal)
    options:
      addons_tools:
        type: list
        elements: str
        choices: [helm, kompose, kustomize, etcdctl]
        description: The tools to install.
      addons_helm_version:
        type: str
        description: Version of Helm.
      addons_helm_archive_url:
        type: str
        description: URL of the Helm release archive. C({version}) and C({arch}) are substituted.
      addons_helm_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      addons_kompose_version:
        type: str
        description: Version of Kompose.
      addons_kompose_url:
        type: str
        description: URL of the Kompose binary. C({version}) and C({arch}) are substituted.
      addons_kompose_checksum:
        type: str
        description: Its checksum as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      addons_kustomize_version:
        type: str
        description: Version of Kustomize.
      addons_kustomize_archive_url:
        type: str
        description: URL of the Kustomize release archive. C({version}) and C({arch}) are substituted.
      addons_kustomize_archive_checksum:
        type: str
        description: Its checksum as C(sha256:HEX). Optional if the collection includes the checksum of this version.
      addons_etcd_version:
        type: str
        description: Version of etcdctl.
      addons_etcd_archive_url:
        type: str
        description: URL of the etcd release archive. C({version}) and C({arch}) are substituted.
      addons_etcd_archive_checksum:
        type: str
        description: Its checksum as C(sha256:HEX). Optional if the collection includes the checksum of this version.

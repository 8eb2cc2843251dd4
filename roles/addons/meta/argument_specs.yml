---
argument_specs:
  main:
    short_description: Install the selected add-ons and remove all others (internal)
    options:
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

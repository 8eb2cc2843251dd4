---
argument_specs:
  main:
    short_description: Configure CoreDNS (internal)
    options:
      cluster_dns_corefile:
        type: str
        description: The Corefile. If empty, it is not managed.
      cluster_dns_replicas:
        type: int
        description: Number of pods. If 0, it is not managed.
      cluster_dns_resources:
        type: dict
        description: All requests and limits. If empty, they are not managed.
      cluster_dns_canary:
        type: bool
        description: Whether to test new settings in a canary pod first.
      cluster_dns_timeout:
        type: int
        default: 300
        description: Seconds to wait for the canary pod, and for progress of the CoreDNS rollout.

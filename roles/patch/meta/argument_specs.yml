---
argument_specs:
  main:
    short_description: Drain, update, reboot and verify one host (internal)
    options: &options
      patch_reboot:
        type: str
        choices: [needed, always, never]
        description: When the host is rebooted.
      patch_reboot_timeout:
        type: int
        description: Seconds to wait until a rebooted host is reachable.
      patch_containerd_version:
        type: str
        description: Version pattern of containerd. The newest match is installed.
      patch_pins:
        type: dict
        description: Version patterns by package name. An update that does not match stops the run before any host is patched.
      patch_containerd_timeout:
        type: int
        description: Seconds after which a new containerd that fails a health check is rolled back.
      patch_drain_timeout:
        type: int
        description: Timeout for draining a node, in seconds.
      patch_empty_dir:
        type: bool
        description: Whether pods with emptyDir volumes are evicted too. Their data is lost.
      patch_allow_downtime:
        type: bool
        description: Whether to only warn about rejected replacement pods and about workloads that do not recover.
      patch_unmanaged:
        type: bool
        description: Whether to evict pods that have no controller to recreate them.
      patch_gate_timeout:
        type: int
        default: 300
        description: Timeout for each health check, in seconds.
  plan:
    short_description: Download the updates and show the plan (internal)
    options: *options
  end:
    short_description: End the run and release the cluster lock (internal)
    options: *options

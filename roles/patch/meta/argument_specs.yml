---
argument_specs:
  main:
    short_description: Drain, update, reboot and verify one host (internal)
    options: &options
      patch_pins:
        type: dict
        description: Version patterns by package name. An update that does not match stops the run before any host is patched.
      patch_containerd_timeout:
        type: int
        description: Seconds after which a new containerd that fails a health check is rolled back.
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

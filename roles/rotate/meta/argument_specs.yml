---
argument_specs:
  main:
    short_description: Perform the current stage of a key rotation on a host (internal)
    options:
      rotate_timeout:
        type: int
        default: 300
        description: Seconds to wait for each restarted component.

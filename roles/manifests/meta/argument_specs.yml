---
argument_specs:
  main:
    short_description: Apply the administrator's manifests (internal)
    options:
      manifests_timeout:
        type: int
        default: 180
        description: Seconds to wait for a CRD or an admission webhook that an object needs.

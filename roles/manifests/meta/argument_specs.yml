---
argument_specs:
  main:
    short_description: Apply the administrator's manifests (internal)
    options:
      manifests_files:
        type: list
        elements: str
        description: Paths of the manifests on the controller.
      manifests_overwrite:
        type: bool
        description: Whether to apply all files again, and overwrite changes in the cluster.
      manifests_timeout:
        type: int
        default: 180
        description: Seconds to wait for a CRD or an admission webhook that an object needs.

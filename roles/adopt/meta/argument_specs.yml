---
argument_specs:
  main:
    short_description: Inspect a kubespray cluster, and plan its adoption (internal)
    options:
      adopt_directory:
        type: str
        description: Directory on the controller into which check mode writes the new inventory.
      adopt_inventory:
        type: bool
        default: false
        description: Marks an inventory that check mode wrote. Only such an inventory can start an adoption.
      adopt_allow_changes:
        type: list
        elements: str
        default: []
        description: Variables that may differ from what the cluster runs with. The adoption applies them.
      adopt_etcd_image_tag:
        type: str
        default: "{version}-0"
        description: Tag of the etcd image in C(kube_image_repository). C({version}) is the version that runs now.
      adopt_timeout:
        type: int
        default: 300
        description: Timeout for each health check, in seconds.

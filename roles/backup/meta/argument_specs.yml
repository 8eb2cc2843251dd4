---
argument_specs:
  main:
    short_description: Back up the cluster on this control plane and fetch the backup (internal)
    options:
      backup_fetch_directory:
        type: str
        description: Directory on the controller to which the backup is copied. If empty, the backup stays on the control plane only.
      backup_more_secrets:
        type: dict
        default: {}
        description: Encrypted archives from the external etcd hosts, by host name.
      backup_external_etcd:
        type: bool
        default: false
        description: Whether the cluster uses external etcd.

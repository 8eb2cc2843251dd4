---
argument_specs:
  main:
    short_description: Back up the cluster on this control plane and fetch the backup (internal)
    options:
      backup_cluster:
        type: str
        description: Name of the cluster.
      backup_directory:
        type: str
        description: Directory on the control plane in which backups are stored.
      backup_keep:
        type: int
        description: Number of backups to keep on the control plane. With 0, no backup is deleted.
      backup_passphrase:
        type: str
        no_log: true
        description: Passphrase that encrypts the backup. It must have at least 12 characters.
      backup_fetch_directory:
        type: str
        description: Directory on the controller to which the backup is copied. If empty, the backup stays on the control plane only.
      backup_more_secrets:
        type: dict
        default: {}
        description: Encrypted archives from the external etcd hosts, by host name.
      backup_schedule:
        type: str
        description: Snapshot schedule for each etcd host, in systemd's C(OnCalendar) syntax. If empty, no snapshots are scheduled.
      backup_snapshot_keep:
        type: int
        description: Number of scheduled snapshots that each host keeps.
      backup_external_etcd:
        type: bool
        default: false
        description: Whether the cluster uses external etcd.
      backup_etcd_version:
        type: str
        description: Version of etcdutl, which verifies the snapshot.
      backup_etcd_archive_url:
        type: str
        description: URL of etcd's release archive. C({version}) and C({arch}) are substituted.
      backup_etcd_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). Optional for the default etcd versions.

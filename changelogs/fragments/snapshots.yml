---
breaking_changes:
  - >-
    Every etcd member saves a snapshot at the next ``cluster.yml``, and then every six hours. With ``kube_backup_repository``,
    the control planes store its credentials and upload each snapshot. To keep the old behavior, set
    ``kube_etcd_snapshot_schedule: ''``.
  - >-
    Scheduled snapshots take at most 10% of a file system that etcd or the kubelet uses too. To keep more, set
    ``kube_backup_directory`` to a file system of its own.
  - >-
    ``reset.yml`` and ``remove_node.yml`` delete the cluster's unencrypted etcd snapshots from the hosts that they wipe. Backups
    stay. To restore a snapshot after a reset, pass ``-e kube_reset_keep_snapshots=true`` to the reset.
  - >-
    ``check.yml`` reports an error after a restore has brought back rotated keys. Rotate them again with ``rotate.yml``.
minor_changes:
  - >-
    ``restore.yml --tags list`` lists the snapshots on the hosts, and ``kube_restore_snapshot`` accepts one of their names or
    ``latest``. A backup is needed only if the hosts no longer have the snapshot's keys.
  - >-
    ``restore.yml`` names the rotated keys that a backup brings back before it asks for the confirmation.
  - The snapshot timer no longer downloads etcdutl. Without it, a snapshot is verified by its digest and its number of keys.

---
minor_changes:
  - backup - kube_backup_repository uploads backups and scheduled snapshots, with their keys, to a restic repository (S3, sftp, REST).
  - restore.yml - lists the repository's backups with ``--tags list``, and restores one with kube_restore_from_repository.
  - check.yml - warns if the backup repository cannot be read or its newest backup is old.
  - cluster.yml - an unchanged snapshot timer needs no tasks.
security_fixes:
  - backup.yml - the passphrase also encrypts the etcd snapshot. Earlier backups still restore, but expose the Secrets in them.

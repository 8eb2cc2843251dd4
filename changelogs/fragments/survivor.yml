---
minor_changes:
  - backup.yml - ``-e kube_backup_from_member=HOST`` makes a backup from the data of a surviving etcd member after quorum is lost.
  - check.yml - prints the commands that recover from lost quorum, and reports missing or corrupt etcd data as ``EtcdDataIsIntact``.
bugfixes:
  - cluster.yml - replaces an etcd member with a corrupt database or a CORRUPT alarm, instead of waiting for it. Its data is renamed.

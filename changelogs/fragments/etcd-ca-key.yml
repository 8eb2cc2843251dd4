---
minor_changes:
  - >-
    cluster.yml - copies the CA key of external etcd to every member, without a restart, so that any member can be replaced without
    a backup. ``docs/security.md`` states the trade-off. Version 1.0.0 refuses a cluster with several copies (E2321).

---
breaking_changes:
  - Inventory - A group or host with the name of one of the playbooks' groups, such as ``quorum_etcd``, stops the run (E0128). Rename it.

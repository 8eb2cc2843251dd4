---
bugfixes:
  - "backup.yml and upgrade.yml - the snapshot of a large or slow etcd no longer fails where etcd has compacted meanwhile."
  - "etcd_member and etcd_service - a change of members that etcd does not answer in time is looked at and asked for again."
  - "cluster.yml - a control plane whose old member of etcd is left joins before new ones, which waited for it in vain."

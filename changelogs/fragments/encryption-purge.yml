---
minor_changes:
  - kube_encryption - add ``purge=always_defer``, with which a resumed encryption run still defragments etcd.

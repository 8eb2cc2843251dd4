---
minor_changes:
  - The comments in the configuration of haproxy, keepalived and external etcd were reworded. On an existing cluster, the next
    ``cluster.yml`` therefore reloads each load balancer and restarts each external etcd member once, one host at a time.

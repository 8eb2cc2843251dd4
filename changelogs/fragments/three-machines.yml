---
minor_changes:
  - The virtual IP can run on the control planes, so that three machines are highly available. See the example ``three-nodes``.
  - >-
    ``maintenance.yml`` moves the virtual IP, API traffic and etcd leadership away from a node, and ``remove_node.yml`` verifies
    that another host has taken over the virtual IP.
bugfixes:
  - A restart of the API server respects its ``shutdown-delay-duration``. It was killed after five seconds.
  - "``kube_maintenance_hosts`` and ``kube_remove_hosts`` take effect if the inventory or ``set_fact`` sets them."
  - "``check.yml`` probes the virtual IP from control planes that are load balancers, so it needs no worker to notice an outage."
  - After a reload, haproxy sends clients to a new or failed API server only once that has passed its health checks.

---
minor_changes:
  - >-
    Changes of containerd, packages, sysctls, kernel modules, proxy, mirrors, haproxy and keepalived are rolled out host by
    host. Each host is verified, and rolled back if it stops working.
  - An unreachable worker no longer stops ``cluster.yml`` or ``upgrade.yml``, and ``cluster.yml --limit WORKER`` works.
  - >-
    containerd imports ``/etc/containerd/conf.d/*.toml``. The first run on an existing cluster restarts containerd for that,
    one node at a time. Runtimes that were added to ``config.toml`` by hand are no longer removed silently (E1090).

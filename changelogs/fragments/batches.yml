---
minor_changes:
  - "``kube_upgrade_batch: auto`` lets ``upgrade.yml`` and ``patch.yml`` choose growing batches of workers from their pods."
  - "``kube_stop_after`` ends an upgrade or a patch run between two hosts when its maintenance window closes."
  - In ``upgrade.yml`` and ``patch.yml``, a fixed batch starts with one worker, and a percentage counts all workers.
  - A batch is cordoned before its first eviction, and evicted pods prefer the workers that are done.
  - An upgrade replaces kube-proxy in growing waves, and a node-local haproxy is told of an API server restart on at most three workers.

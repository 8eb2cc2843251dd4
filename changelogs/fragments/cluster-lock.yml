---
minor_changes:
  - E2251 prints ``-e kube_break_lock=ID``, which takes over the cluster lock of a killed run. Without it, that lock expires after
    five minutes instead of two hours.
bugfixes:
  - The cluster lock is held on all reachable control planes and renewed in the background, so it excludes other runs regardless of
    the inventory's order, ``--limit``, API server restarts and the run's duration. A run that has lost it stops with E2252.
  - A failed run releases the cluster lock, also on macOS and in AWX or CI containers.
  - The ``cost`` callback counts each item of a delegated loop for its own delegate.

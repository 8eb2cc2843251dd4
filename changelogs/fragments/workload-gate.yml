---
minor_changes:
  - >-
    Drains stop if admission would reject a replacement pod (E2507), and rollouts stop if an evicted workload does not
    recover (E2508). ``kube_allow_workload_downtime`` turns both into warnings.
  - The plans of upgrades, patches, maintenance and removals name the workloads that will have downtime, and warn about kured.
  - A batch of workers stays within one ``topology.kubernetes.io/zone``, and ``maintenance.yml`` drains one node at a time.
  - A drain waits for volumes to detach, and ``kube_drain_timeout`` counts the time without progress.
bugfixes:
  - A finished pod with a stuck finalizer no longer makes a drain time out.

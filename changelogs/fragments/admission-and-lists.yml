---
minor_changes:
  - A rejection by an admission webhook, an admission policy, a quota or Pod Security is reported with its name (E2015),
    and their warnings are shown (W2016).
  - API lists are read in pages, so ``check.yml`` and the health gates need less time and memory on large clusters.
  - kube_health - with ``all_nodes=false``, waiting for one node reads only that Node.
bugfixes:
  - An unavailable admission webhook is no longer reported as an unreachable API server.
  - Once an updated pod is available, a rollout lets the kubelet retry a failed image pull before it is rolled back.
  - kube_health - the timeout starts again whenever the rollout of a DaemonSet advances.

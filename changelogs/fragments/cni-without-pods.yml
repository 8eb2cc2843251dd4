---
bugfixes:
  - "kube_health - a CNI DaemonSet that has no pods although the cluster has nodes is no longer accepted as healthy."

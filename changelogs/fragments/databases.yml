---
breaking_changes:
  - >-
    ``remove_node.yml`` stops before any change if a live node has a bound local volume that may be the last copy of a workload's
    data (E2522). Pass ``-e kube_confirm_stranded_data=HOST`` to remove it anyway.
  - >-
    While a node is in maintenance, a run refuses to disturb a node with another member of the same application (E2508).
    Name both in one ``maintenance.yml``, or set ``kube_allow_workload_downtime``.
  - A pod that requires a deleted ConfigMap, Secret or claim is not evicted (E2507), unless ``kube_allow_workload_downtime`` is set.
major_changes:
  - >-
    After a drain, reboot, rejoin, containerd hand-over or restart of a kubelet before 1.35, the next node waits for the last one's
    workloads, DaemonSets, CSI drivers, devices, PodDisruptionBudgets and Longhorn volumes. The wait ends after an hour without
    progress, instead of ``kube_drain_timeout``. ``maintenance.yml --tags end`` waits too.
minor_changes:
  - "``kube_drain_ignore_budgets`` accepts the downtime of the pods of the listed PodDisruptionBudgets."
  - A drain fails before its first eviction if a budget cannot open. Plans tell such a budget from one that an operator opens.
  - Workers whose pods belong together and cannot move are never in one batch.
  - "``upgrade.yml`` drains a control plane node, and runs its ``after_drain`` hooks, before it upgrades the static pods."
  - "``kube_rotate_restart_workloads`` lists DaemonSets and StatefulSets with the update strategy ``OnDelete`` for a manual restart."
bugfixes:
  - A stacked etcd member that has lost its data is replaced without stopping the node's applications.
  - >-
    A rejoin, a reset, a containerd hand-over and a reboot without a drain stop applications in parallel, with their ``preStop``
    hooks and grace periods, and unmount their volumes before the storage stops.
  - A drain evicts a pod with ``nodeName`` only once, and waits for each pod's whole grace period.
  - If an etcd member does not take over the leadership, the next one is tried.

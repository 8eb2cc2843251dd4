---
minor_changes:
  - Repair - ``cluster.yml -e kube_rebuild_hosts=HOST`` rebuilds the damaged state of containerd, the kubelet and the CNI plugin.
  - Maintenance - ``kube_confirm_powered_off`` releases the StatefulSet pods and volumes of a dead node.
bugfixes:
  - Maintenance - the drain of a dead node fails if it leaves StatefulSet pods or volumes behind.
  - Restore - the cordons and taints of a run that was under way during the backup no longer come back.

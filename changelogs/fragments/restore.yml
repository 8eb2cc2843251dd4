---
minor_changes:
  - restore.yml - ``-e kube_confirm_lost=HOST,HOST`` restores a cluster without control planes or etcd hosts that are lost.
  - restore.yml - deletes the restored Node objects of hosts that were removed since the backup.
bugfixes:
  - restore.yml - refuses an inventory that lacks a running control plane or etcd member (E1350), instead of splitting the cluster.
  - restore.yml - refuses data of a newer Kubernetes minor version than the hosts would run (E2987).
  - restore.yml - an unreachable load balancer no longer stops the run after the data is replaced.
  - restore.yml - can be run again after an interruption during ``kubeadm init``.
  - cluster.yml - no longer runs ``kubeadm init`` over the external etcd data of a lost single-node cluster (E2335).

---
minor_changes:
  - >-
    Control plane nodes get the label ``quorum.kubernetes/collection-version``, which the first run reports as a change.
    From this version on, the collection refuses to change a cluster that a newer minor version manages (E1342).
  - The playbook ``reset.yml`` names the nodes and etcd members that the inventory lacks (W1027).
bugfixes:
  - An unreachable, blank or stopped load balancer no longer ends a control plane rollout with its API server drained.
  - An unreachable server that ``--limit`` excludes no longer ends ``patch.yml``, or a ``cluster.yml`` for workers.
  - >-
    ``remove_node.yml`` refuses to remove the only host behind the API endpoint (E1340), and to leave the cluster dependent
    on a control plane in maintenance (E2504).
  - With ``--limit``, ``reset.yml`` keeps the data of a stopped etcd member while etcd has no quorum.
  - Renewals, patching and rotations write the cluster's endpoint into the admin kubeconfig, even if the inventory has another.
  - The drain of ``maintenance.yml`` no longer waits for the pods of a dead node.
  - An external etcd member that runs but is unhealthy gets changed settings first, instead of blocking the others (E2307).

---
minor_changes:
  - "cluster.yml - the nodes of a new cluster join at once, and their kubelets wait no longer for API servers that are ready."
  - "cluster.yml - a run does not ask a host again for what its facts have shown: images, labels, tokens and the kubeconfig."
  - "admin_kubeconfig - brings the administrator's kubeconfig to the controller."
  - "host_setup, role host - packages, settings and images of a host in one call."
  - "kube_apply, cluster_addons - objects are applied without fetching the schemas of the whole API."
bugfixes:
  - "cluster.yml - `--diff` does not show the old password of a proxy."
  - "cost - a task that was skipped counts as no round trip."
  - "backup.yml and restore.yml - a web server on a node does not stop them where the add-on gateway is chosen (E0820)."
  - "cluster.yml - members of a new etcd are added in turns. Refused requests kept etcd 3.7 busy after an early restart."
  - "timeline - a slow task says ``failed`` or ``ok``, and no longer that there was nothing to change."

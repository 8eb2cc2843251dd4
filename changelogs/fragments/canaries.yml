---
bugfixes:
  - "cluster.yml - changes of the kubelet, kube-proxy and the CNI plugin are tried on a worker first."
  - "cluster.yml - a CNI change that cuts its canary node off the pod network is rolled back (``network_verify_traffic``)."
  - "cluster.yml - a host setting that turns IP forwarding off is rolled back."
  - "restore.yml - waits until the nodes are Ready even if a wrong setting keeps it from applying the inventory."

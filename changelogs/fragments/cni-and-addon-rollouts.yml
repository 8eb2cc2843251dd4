---
minor_changes:
  - >-
    A change to a running CNI or add-on starts with one canary pod, does not wait for nodes that are down, and is rolled
    back if a pod fails (E2763). The next run finishes or rolls back an interrupted change. ``kube_apply`` and
    ``kube_chart`` now wait for such a rollout; ``timeout=0`` applies without waiting.
  - >-
    ``kube_chart`` deletes objects that the chart no longer renders, such as Hubble's relay. The first run records the
    objects and reports a change.
  - >-
    Settings of a CNI that is not chosen (W0940) and Cilium values that cannot work (E0453, E0454, W0455) are reported
    before any host is changed. A new cluster warns if its Kubernetes is newer than its CNI supports (W0531, W0532).
bugfixes:
  - >-
    Taking over a CNI that was installed with Helm or kubectl no longer changes its settings, such as Cilium's IPAM
    mode. ``cluster.yml`` stops with the inventory lines that keep them (E1061), unless
    ``kube_overwrite_manual_changes`` is set.
  - >-
    Cilium's chart sees the cluster's API versions, and ``k8sServiceHost=auto`` works. Cluster Mesh keeps its CA.
  - >-
    A new Calico uses the node's address instead of the last interface. ``kube_calico_ip_autodetection`` changes the
    method of a running one.

---
minor_changes:
  - >-
    A containerd hand-over ends at 2.4 instead of 2.3, which Docker no longer packages. If your mirror lacks 2.4, set
    ``kube_containerd_version``. ``check.yml`` warns of a release line that the repository has left.
  - >-
    The plan of a route lists every stop for Cilium or Calico, with the version to install. Stops are now known for Calico 3.24
    to 3.32.
  - >-
    With ``kube_network_plugin: none``, all health gates apply once the cluster has a CNI plugin. Runs then wait for its DaemonSet,
    CoreDNS, add-ons and restored nodes, and test DNS settings in a canary pod.
bugfixes:
  - A containerd hand-over also replaces packages that apt holds, and Ubuntu's ``containerd-stable`` and ``runc-stable``.
  - A missing ``crictl`` is no longer reported as a broken container runtime, and does not keep a node from joining.
  - A restore onto new machines accepts the add-on ``load-balancer`` with an unmanaged CNI plugin.

---
minor_changes:
  - Flags and mounts that were added to a static pod manifest by hand are named by ``check.yml``, ``cluster.yml`` and
    ``upgrade.yml``. A run that would drop them stops and prints the inventory lines that keep them (E1070).
    ``-e kube_overwrite_manual_changes=true`` removes them.
  - A control plane component or kubelet that crashes with a new setting is rolled back within seconds, and the error has its
    own reason. A restarted kubelet must renew its node's lease.
  - kubeadm's patches in ``/etc/kubernetes/patches`` also apply to control planes with external etcd.
  - A warning names a limit of systemd-logind that is shorter than the kubelet's ``shutdownGracePeriod`` (W1075), and a stored
    etcd ``dataDir`` other than ``/var/lib/etcd`` (W1074).
bugfixes:
  - An etcd member whose data was moved by editing its manifest is no longer restarted on the old directory (E1072), and no
    longer taken for a member without data.
  - After a killed run, the next one verifies the interrupted change of a static pod, the kubelet or kube-proxy, or rolls it back.
  - A flag that reached only some control planes is removed again when it leaves the inventory.
  - Broken control planes are changed first, and the last ready API server of several is never restarted (E2580).
  - A failed rollout of kube-proxy is rolled back, and no longer waits for nodes that are down.
  - A run right after an interrupted upgrade no longer reports a wrong ``kube_api_port`` (E1026).

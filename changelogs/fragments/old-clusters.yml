---
minor_changes:
  - adopt.yml adopts plain kubeadm clusters from a list of machines, and kubespray clusters with kubeadm's etcd or an older one.
  - Kubernetes 1.31 to 1.34 are supported.
  - >-
    The distribution's containerd, one from a tarball, an old containerd.io and CRI-O are used as they are. With
    ``kube_adopt_containerd``, patch.yml and upgrade.yml replace such a containerd on drained nodes.
bugfixes:
  - A take-over no longer upgrades an old containerd.io without a drain.
  - Stacked etcd goes through 3.5.32 on its way to 3.6, and keeps its version when its flags change.
  - upgrade.yml refuses cgroup v1 before it starts the upgrade to 1.35.
  - kube-vip's static pod is no longer reported as a possible leftover.

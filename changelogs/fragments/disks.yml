---
bugfixes:
  - A node whose kubelet or containerd disk is in /etc/fstab but not mounted is no longer installed or rejoined (E1032).
  - A takeover keeps containerd's root and state and the kubelet's --root-dir. Removing them from the inventory no longer moves them.
  - Free space is measured in the directories that a node really uses, and before the downloads of upgrades, trials and patch.yml.
  - An OIDC issuer may have an empty ca or groups_claim.
  - Corrected the advice for duplicate machine IDs, flannel's interface, etcd_data_dir, containerd_download_url and a mirror for "*".
minor_changes:
  - >-
    The kubelet and containerd do not start without their data disks. On running nodes that have one, the first cluster.yml
    adds two systemd drop-ins, and restarts nothing.
  - A failed module names the host's full file systems.
  - Preflight checks warn of other tools' download URLs, ineffective Cilium CIDRs, and wildcard domains in kube_no_proxy.

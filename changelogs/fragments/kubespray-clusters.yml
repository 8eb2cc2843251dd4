---
minor_changes:
  - "check.yml, backup.yml - work on a cluster that kubespray manages, also with kubespray's own inventory."
  - "cluster.yml, upgrade.yml, patch.yml, rotate.yml, restore.yml, remove_node.yml - refuse a kubespray cluster with one error, E0605."
  - "cluster.yml - with the network plugin none, waits for the nodes if Calico, Cilium or flannel already runs and all nodes were Ready."
bugfixes:
  - "check.yml - no longer advises removing the static pod through which a node reaches the API."
  - "upgrade.yml - with dns.disabled, the CoreDNS image is not pulled, and kubeadm's CoreDNS migration checks do not stop the upgrade."

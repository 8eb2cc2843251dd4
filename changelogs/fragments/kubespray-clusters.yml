---
major_changes:
  - "adopt.yml takes over a running kubespray cluster in place. check.yml and backup.yml work on it beforehand, with kubespray's inventory."
minor_changes:
  - "With the network plugin none, cluster.yml waits for new nodes if Calico, Cilium or flannel already runs and all nodes were Ready."
  - "With dns.disabled, the CoreDNS image is not pulled, and kubeadm's CoreDNS checks do not stop an upgrade."

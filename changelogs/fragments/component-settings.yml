---
minor_changes:
  - "cluster.yml - refuses values and combinations of settings with which the API server, the controller manager, the scheduler,
    the kubelet, kube-proxy or etcd would not start. Kubelet flags are checked like the fields that they override."
  - "kube_containerd_config - is checked. Settings that stop containerd or its CRI are refused; those that it ignores get a warning."
  - "cluster.yml - warns of audit flags that record nothing or log into the container, and of kubelet-certificate-authority with
    self-signed kubelets."
  - "upgrade.yml - checks the flags in /etc/default/kubelet against the new version. cluster.yml does so for new nodes."
  - "cluster.yml - names kubespray's variables for features such as auditing, OIDC and registry credentials, and what to set here."
bugfixes:
  - "kube_apiserver_extra_args, kube_controller_manager_extra_args - enable-admission-plugins, controllers and the requestheader
    lists keep kubeadm's defaults, such as NodeRestriction and bootstrapsigner, unless you disable them. If your list omits one,
    the next cluster.yml restarts that component, one control plane at a time."
  - "kube_kubelet_config - evictionHard keeps the kubelet's default thresholds for the signals that it omits. Set
    mergeDefaultEvictionSettings to false for the old behaviour. A run that would make a node evict pods at once stops first."
  - "kube_cluster_configuration - apiServer.certSANs is accepted again, and is added to the collection's names. So are extraArgs
    that lose no flag."
  - "kube_kubelet_extra_args - cert-dir is refused; with it, every run reset the node and joined it again."
  - "every playbook - accepts a key URL that ends with a slash, staticPodPath with a trailing slash, files below /etc/pki/ca-trust,
    allocate-node-cidrs=false with Calico, and the IPv6 address of NodeLocal DNSCache."
  - "cluster.yml - no false E0848 with Kubernetes 1.36.5, 1.37.1 and later if only the first control plane runs systemd-resolved."
security_fixes:
  - "every playbook - messages about the inventory hide registry passwords, tokens and authorization headers inside variables.
    A password in plain text in kube_containerd_config gets W0707."

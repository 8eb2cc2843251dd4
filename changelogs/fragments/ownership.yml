minor_changes:
  - kube_apply, kube_chart - ``skip_owned`` skips objects that Helm, Argo CD or Flux has taken over.
  - upgrade.yml - the plan dry-runs kubeadm's Job, the mirror pods and the new pods of kube-proxy and CoreDNS (E2507).
  - The CNI plugin, add-ons, CoreDNS and kube-proxy are rolled out only if their new pods would be admitted (E2507).
bugfixes:
  - >-
    Add-ons, the CNI plugin, CoreDNS, kube-proxy and objects of ``kube_manifests`` are no longer overwritten or deleted once
    Helm, Argo CD or Flux manages them (W2867). Newer Gateway API CRDs are no longer reverted.
  - upgrade.yml - a removed kube-proxy is no longer reinstalled.
  - Token Secrets in ``kube_manifests`` are no longer lost. ``-e kube_overwrite_manual_changes=true`` recreates lost ones.
  - Cilium's chart can be rendered on hosts that mount ``/var`` or ``/tmp`` with ``noexec``.

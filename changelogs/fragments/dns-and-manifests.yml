---
minor_changes:
  - >-
    ``kube_dns_upstreams``, ``kube_dns_zones``, ``kube_dns_hosts``, ``kube_dns_corefile``, ``kube_dns_replicas`` and
    ``kube_dns_resources`` configure CoreDNS. Changes are tested in a canary pod, and survive upgrades.
  - CoreDNS gets a PodDisruptionBudget in clusters with several nodes, unless ``kube_dns_disruption_budget`` is false.
  - "``kube_manifests`` applies your own manifests before the final health check."
  - "``kube_cloud_provider: external`` prepares the nodes for a cloud-controller-manager, and waits until it has initialized them."
bugfixes:
  - Workers apply the kubeadm patches in ``/etc/kubernetes/patches`` when they join and upgrade.
  - upgrade.yml keeps manually set resources of CoreDNS.

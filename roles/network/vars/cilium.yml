---
# Values of Cilium's chart (https://docs.cilium.io, Helm reference). All other values keep their defaults.
__network_without_proxy: "{{ network_without_kube_proxy | bool }}"
__network_cilium_values:
  # Use each node's podCIDR, so that pod IPs come from the cluster's pod CIDR.
  ipam:
    mode: kubernetes
  ipv4:
    enabled: "{{ kube_pod_subnet is search('[.]') }}"
  ipv6:
    enabled: "{{ kube_pod_subnet is search(':') }}"
  # Cilium expects the MTU of the node's interface, so add the VXLAN overhead. With 0 Cilium detects it.
  MTU: "{{ kube_network_mtu | int + (50 if kube_pod_subnet is search('[.]') else 70) if kube_network_mtu | int > 0 else 0 }}"
  tunnelPort: "{{ kube_network_port | int }}"
  kubeProxyReplacement: "{{ __network_without_proxy | string | lower }}"
  # Without kube-proxy, the kubernetes Service is unreachable until Cilium runs.
  k8sServiceHost: "{{ network_api_endpoint | regex_replace(':[0-9]+$|[][]', '') if __network_without_proxy else '' }}"
  k8sServicePort: "{{ network_api_endpoint | regex_search('[0-9]+$') if __network_without_proxy else '' }}"
  # Keep the CNI configuration of other software, such as Podman. containerd reads Cilium's file first anyway.
  cni:
    exclusive: false
  # Roll out the pods when the configuration changes.
  rollOutCiliumPods: true
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 10%
  envoy:
    updateStrategy:
      rollingUpdate:
        maxUnavailable: 10%
  operator:
    rollOutPods: true
    replicas: "{{ [2, network_nodes | length] | min }}"
  hubble:
    enabled: "{{ kube_cilium_hubble | bool }}"
    relay:
      enabled: "{{ kube_cilium_hubble | bool }}"
    peerService:
      clusterDomain: "{{ kube_dns_domain }}"
    tls:
      auto:
        # Jobs create and renew the certificates. Otherwise the chart would regenerate them in every run.
        method: cronJob
  clustermesh:
    apiserver:
      tls:
        auto:
          method: cronJob

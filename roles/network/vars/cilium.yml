---
# Values of Cilium's chart (https://docs.cilium.io, Helm reference). All others keep the chart's own default.
__network_without_proxy: "{{ network_without_kube_proxy | bool }}"
__network_cilium_values:
  # The ranges that the controller manager gives to nodes, so that the pod range holds.
  ipam:
    mode: kubernetes
  ipv4:
    enabled: "{{ network_pod_subnet is search('[.]') }}"
  ipv6:
    enabled: "{{ network_pod_subnet is search(':') }}"
  # That of the interface between nodes: pods get less, because of VXLAN's header. With 0 Cilium finds it.
  MTU: "{{ network_mtu | int + (50 if network_pod_subnet is search('[.]') else 70) if network_mtu | int > 0 else 0 }}"
  kubeProxyReplacement: "{{ __network_without_proxy | string | lower }}"
  # Without kube-proxy nothing else leads to the API server before Cilium runs.
  k8sServiceHost: "{{ network_api_endpoint | regex_replace(':[0-9]+$|[][]', '') if __network_without_proxy else '' }}"
  k8sServicePort: "{{ network_api_endpoint | regex_search('[0-9]+$') if __network_without_proxy else '' }}"
  # Other programs on the hosts, such as podman, keep their networks. Of all files containerd reads Cilium's first.
  cni:
    exclusive: false
  # A changed setting reaches the pods, one node after the other.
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
    enabled: "{{ network_cilium_hubble | bool }}"
    relay:
      enabled: "{{ network_cilium_hubble | bool }}"
    peerService:
      clusterDomain: "{{ network_dns_domain }}"
    tls:
      auto:
        # Jobs in the cluster make and renew its certificates. Otherwise the chart does, anew in each run.
        method: cronJob
  clustermesh:
    apiserver:
      tls:
        auto:
          method: cronJob

---
# The decisions of a cluster. Everything else has a default: see docs/variables.md.

# What is built
kube_version: 1.37.3
kube_cluster_name: kubernetes

# How the API is reached: an address that moves between the load balancer hosts,
kube_api_vip: 192.0.2.10
# or a load balancer of your own (host:port). Use that in a cloud: most do not deliver a virtual IP that moves by ARP.
# kube_api_endpoint: api.example.com:6443
# More names for the API server's certificate
kube_cert_extra_sans: []

# Ranges, which must not overlap with each other or with the hosts' own networks
kube_pod_subnet: 10.244.0.0/16
kube_service_subnet: 10.96.0.0/12

# Pod network: flannel, which ignores NetworkPolicies; calico or cilium, which enforce them; manifests (your own files
# in kube_network_manifests); or none
kube_network_plugin: flannel
kube_proxy_mode: iptables

# What runs in the cluster from the first day
kube_addons: []  # such as [metrics-server, local-storage]

# Packages and images come from the internet. Hosts without a way there need a mirror: docs/offline.md has an example
# with every variable that such a site sets.

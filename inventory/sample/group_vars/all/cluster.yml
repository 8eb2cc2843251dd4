---
# The main settings of a cluster. Only kube_version is required; docs/variables.md lists all of them.
# Defaults are commented out, so that they do not override what you set in other files.

kube_version: 1.37.3
# kube_cluster_name: kubernetes

# The API endpoint: a virtual IP that keepalived moves between the load balancer hosts. Most cloud networks do not
# deliver such an address. There, remove kube_api_vip and the load balancer hosts (docs/high-availability.md).
kube_api_vip: 192.0.2.10
# Or your own load balancer, as host:port:
# kube_api_endpoint: api.example.com:6443
# Additional SANs for the API server's certificate
# kube_cert_extra_sans: []

# The pod and Service CIDRs must not overlap each other or the hosts' networks. They cannot be changed later.
# kube_pod_subnet: 10.244.0.0/16
# kube_service_subnet: 10.96.0.0/12

# CNI plugin: flannel, calico, cilium, manifests (your own files in kube_network_manifests), or none
# kube_network_plugin: flannel
# kube_proxy_mode: iptables

# Upgrade and patch as many workers at a time as their pods allow.
kube_upgrade_batch: auto

# kube_addons: []  # for example [metrics-server, local-storage]

# Packages and images come from the internet. For an air-gapped site see docs/offline.md.

---
kube_version: 1.37.3

# A DNS name that resolves to node1. When you add control planes, point it at a load balancer: no kubeconfig changes.
kube_api_endpoint: api.example.com:6443

kube_addons: [metrics-server, local-storage]

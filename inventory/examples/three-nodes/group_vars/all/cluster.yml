---
kube_version: 1.37.3

# The API endpoint: an unused address in the hosts' subnet. The API servers have port 6443, so haproxy needs another.
kube_api_vip: 192.0.2.10
kube_load_balancer_port: 8443

---
kube_version: 1.37.3
kube_api_vip: 192.0.2.10

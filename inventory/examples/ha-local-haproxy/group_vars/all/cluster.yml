---
kube_version: 1.37.3

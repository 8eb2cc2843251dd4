---
kube_version: 1.37.3

kube_encrypt_secrets: true
kube_audit: true

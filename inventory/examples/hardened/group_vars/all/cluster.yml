---
# A cluster for the CIS benchmark, with encryption at rest, an audit log and Pod Security. See docs/hardening.md.
kube_version: 1.37.3
kube_api_vip: 192.0.2.10

kube_hardening: cis

kube_network_plugin: cilium

# People log in through your identity provider instead of sharing the admin kubeconfig (docs/users.md).
kube_oidc:
  - url: https://id.example.com/realms/main
    audiences: [kubernetes]
    username_claim: email
    groups_claim: groups

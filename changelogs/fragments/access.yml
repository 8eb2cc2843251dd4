---
minor_changes:
  - "kubeconfig - the new playbook issues, lists and revokes personal, short-lived kubeconfigs."
  - "renew_certs - with kube_renew_schedule, control planes renew their certificates in turn, without restarting etcd or the API server."

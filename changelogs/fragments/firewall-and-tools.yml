---
minor_changes:
  - "kube_firewall - ``open`` adds the cluster's ports to an active firewalld or ufw, and reset.yml removes them."
  - "kube_tools - also installs kompose, kustomize, and etcdctl with a wrapper that supplies the certificates."

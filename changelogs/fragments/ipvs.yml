---
minor_changes:
  - "kube_proxy_mode - warns of IPVS rules that a change of the mode leaves behind (W1290, W1291)."
bugfixes:
  - "kube_proxy_mode - with ipvs, nodes get the packages ipvsadm and ipset. Without them reset.yml left IPVS services and IP sets."

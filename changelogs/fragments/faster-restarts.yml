---
minor_changes:
  - "cluster.yml, upgrade.yml - an etcd or API server that changes is back more than half a minute sooner."
  - "cluster.yml - the control planes of a new cluster join at the same time."
  - "cluster.yml - a new or repaired control plane has its pods up to half a minute sooner."
  - "upgrade.yml - a control plane is upgraded in about half the time."
  - "cluster.yml - a static pod with new settings starts without the kubelet's pause of 10 to 15 s."
  - "kube_health - a scheduler or controller manager that has ended starts again as soon as the API server is ready."

---
minor_changes:
  - "cluster.yml - nodes can use Docker Engine through cri-dockerd (``kube_container_runtime``), also in mixed and adopted clusters."

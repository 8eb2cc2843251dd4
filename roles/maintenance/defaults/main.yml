---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
maintenance_node_name: "{{ quorum_host.node_name | default(kube_node_name) | default(inventory_hostname, true) }}"
# The control plane to which API calls are delegated.
maintenance_speaker: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
maintenance_nodes: []
maintenance_control_planes: []
maintenance_local_etcd: "{{ not quorum_plan.etcd.external | default(false) }}"

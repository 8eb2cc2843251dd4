---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
hooks_point: after_join
hooks_operation: cluster
hooks_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
hooks_control_plane: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"

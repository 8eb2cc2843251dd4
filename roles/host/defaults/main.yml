---
# quorum_host comes from the preflight role, which plans the run (see the cluster_plan module).
host_is_node: "{{ quorum_host.sets_up_node | default(true) }}"
host_has_load_balancer: "{{ quorum_host.has_load_balancer | default(false) }}"
host_rollout: none
host_rollout_timeout: 15

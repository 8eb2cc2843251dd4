---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
network_verify_traffic: true
network_nodes: "{{ quorum_plan.nodes | default([]) }}"
network_api_endpoint: "{{ quorum_plan.endpoint | default('') }}"
network_without_kube_proxy: "{{ kube_cluster_configuration.proxy.disabled | default(false) }}"

---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
handover_nodes: "{{ quorum_plan.nodes | default([]) }}"
handover_dns_disabled: "{{ kube_cluster_configuration.dns.disabled | default(false) }}"
handover_endpoint: "{{ quorum_plan.endpoint | default('') }}"
handover_former_endpoints: "{{ quorum_plan.former_endpoints | default([]) }}"
handover_admin_endpoint: "{{ quorum_plan.admin_endpoint | default('') }}"
handover_admin_host: "{{ quorum_plan.admin_host | default(inventory_hostname) }}"
handover_timeout: 600
handover_cloud_timeout: 300
handover_verify_traffic: true

---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
control_plane_action: "{{ 'join_control_plane' if quorum_host.action | default('') == 'join_control_plane' else 'init' }}"
control_plane_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
control_plane_node_ip: "{{ quorum_host.node_ip | default('') }}"
control_plane_node_ips: "{{ quorum_host.node_ips | default([]) }}"
control_plane_schedulable: "{{ quorum_host.schedulable | default(false) }}"
control_plane_restarts: "{{ __control_plane_changes | reject('in', ['apiserver.crt', 'files', 'reloaded files']) | list | length > 0 }}"
control_plane_clean: "{{ quorum_host.clean | default(false) }}"
# Whether to remove this host's stale etcd member before the join.
control_plane_forget_member: "{{ quorum_host.forget_member | default(control_plane_clean) }}"
control_plane_join_as: worker
control_plane_join_file: /root/kubeadm-join.yaml
control_plane_first: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
control_plane_endpoint: "{{ quorum_plan.endpoint | default('') }}"
control_plane_sans: "{{ quorum_plan.api_server_sans | default([]) }}"
# The kubeadm configuration documents.
control_plane_documents: "{{ quorum_host.documents | default([]) }}"
control_plane_load_balancers: "{{ quorum_plan.load_balancer.drained_on | default([]) }}"
control_plane_etcd_endpoints: "{{ quorum_plan.etcd.endpoints | default([]) }}"
control_plane_local_etcd: "{{ control_plane_etcd_endpoints | length == 0 }}"
control_plane_timeout: 900
# Seconds to wait for each health check.
control_plane_gate_timeout: 300
# Seconds to wait until the load balancers route to this API server again.
control_plane_return_timeout: 60

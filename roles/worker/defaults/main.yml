---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
worker_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
worker_node_ip: "{{ quorum_host.node_ip | default('') }}"
worker_node_ips: "{{ quorum_host.node_ips | default([]) }}"
worker_clean: "{{ quorum_host.clean | default(false) }}"
worker_first_control_plane: "{{ quorum_plan.first_control_plane | default('') }}"
worker_endpoint: "{{ quorum_plan.endpoint | default('') }}"
# The kubeadm configuration documents.
worker_documents: "{{ quorum_host.documents | default([]) }}"
worker_timeout: 600

---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
worker_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
worker_node_ip: "{{ quorum_host.node_ip | default('') }}"
worker_node_ips: "{{ quorum_host.node_ips | default([]) }}"
worker_clean: "{{ quorum_host.clean | default(false) }}"
worker_first_control_plane: "{{ quorum_plan.first_control_plane | default('') }}"
worker_endpoint: "{{ quorum_plan.endpoint | default('') }}"
# The kubeadm configuration documents.
worker_documents: []
worker_version: "{{ quorum_plan.versions.kubernetes | default(kube_version) }}"
worker_kubelet_extra_args: "{{ kube_kubelet_extra_args }}"
worker_ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
worker_timeouts: "{{ kube_timeouts }}"
worker_timeout: 600

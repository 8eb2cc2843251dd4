# The module waits until the restarted kubelet has renewed the node's lease, and rolls back if it does not.
---
- name: Change | Apply the kubelet settings
  quorum.kubernetes.kubeadm_config:
    documents: "{{ worker_documents }}"
    kubelet_extra_args: "{{ kube_kubelet_extra_args + quorum_host.added_kubelet_args | default([]) }}"
    kubelet_patch: "{{ quorum_host.kubelet_patch | default(omit) }}"
    part: "{{ __worker_part | default('host') }}"

- name: Change | Wait until the node is Ready
  quorum.kubernetes.kube_health:
    all_nodes: false
    nodes_ready: ["{{ worker_node_name }}"]
  delegate_to: "{{ worker_first_control_plane }}"

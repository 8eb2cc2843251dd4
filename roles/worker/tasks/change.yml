# The module waits until the restarted kubelet has renewed the node's lease, and otherwise restores its files.
---
- name: Change | Change the settings of the kubelet
  quorum.kubernetes.kubeadm_config:
    documents: "{{ worker_documents }}"
    kubelet_extra_args: "{{ worker_kubelet_extra_args }}"

- name: Change | Wait until the node is Ready
  quorum.kubernetes.kube_health:
    nodes_ready: ["{{ worker_node_name }}"]
  delegate_to: "{{ worker_first_control_plane }}"

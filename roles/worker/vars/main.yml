---
# worker_documents may hold only the cluster-wide documents, for tasks_from=change.
__worker_join_documents: >-
  {{ worker_documents if 'JoinConfiguration' in worker_documents | map(attribute='kind', default='')
     else __worker_settings | quorum.kubernetes.kubeadm_documents(kind='join') }}
__worker_settings:
  version: "{{ __quorum_version }}"
  kubelet_extra_args: "{{ kube_kubelet_extra_args }}"
  timeouts: "{{ kube_timeouts }}"
  node:
    name: "{{ worker_node_name }}"
    ip: "{{ worker_node_ip }}"
    ips: "{{ worker_node_ips }}"
    cri_socket: "{{ quorum_runtime.socket }}"
    control_plane: false

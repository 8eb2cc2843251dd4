---
- name: Endpoint | Point this control plane's kubeconfigs at the endpoint
  quorum.kubernetes.kubeadm_config:
    documents: "{{ control_plane_documents }}"
    part: kubeconfigs
    timeout: "{{ control_plane_gate_timeout }}"

- name: Endpoint | Wait until this control plane is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    nodes_ready: ["{{ control_plane_node_name }}"]
    timeout: "{{ control_plane_gate_timeout }}"

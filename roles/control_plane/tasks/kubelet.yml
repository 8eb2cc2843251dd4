# The static pods keep running, so the control plane stays in service.
---
- name: Kubelet | Apply the kubelet settings
  quorum.kubernetes.kubeadm_config:
    documents: "{{ control_plane_documents }}"
    kubelet_extra_args: "{{ kube_kubelet_extra_args + quorum_host.added_kubelet_args | default([]) }}"
    kubelet_patch: "{{ quorum_host.kubelet_patch | default(omit) }}"
    part: kubelet
    timeout: "{{ control_plane_gate_timeout }}"

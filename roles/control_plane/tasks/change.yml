# If the change restarts static pods, leave.yml first checks the other control planes and drains this API server.
---
# This task runs before leave.yml, whose health checks would fail if an interrupted change broke a component.
- name: Change | Verify an interrupted change, or roll it back
  quorum.kubernetes.kubeadm_config:
    documents: "{{ control_plane_documents }}"
    part: unverified
    timeout: "{{ control_plane_gate_timeout }}"
  when: "'unverified' in __control_plane_changes"

- name: Change | Take the control plane out of service
  ansible.builtin.include_tasks: leave.yml
  vars:
    __control_plane_may_repair: true
  when: control_plane_restarts | bool

- name: Change | Reconfigure the control plane
  block:
    - name: Change | Apply the changed settings
      quorum.kubernetes.kubeadm_config:
        documents: "{{ control_plane_documents }}"
        kubelet_extra_args: "{{ kube_kubelet_extra_args + quorum_host.added_kubelet_args | default([]) }}"
        kubelet_patch: "{{ quorum_host.kubelet_patch | default(omit) }}"
        files: "{{ __control_plane_files }}"
        overwrite: "{{ kube_overwrite_manual_changes }}"
        timeout: "{{ control_plane_gate_timeout }}"

    - name: Change | Wait until this control plane is healthy
      quorum.kubernetes.kube_health:
        api_ready: true
        static_pods: true
        etcd: true
        nodes_ready: ["{{ control_plane_node_name }}"]
        timeout: "{{ control_plane_gate_timeout }}"
  always:
    - name: Change | Put the control plane back into service
      ansible.builtin.include_tasks: come_back.yml
      when: control_plane_restarts | bool

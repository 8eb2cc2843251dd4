---
- name: Node | Wait until the cluster is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    nodes_ready: "{{ __adopt_control_plane_nodes }}"
    timeout: "{{ adopt_timeout }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  when: __adopt_is_control_plane

- name: Node | Install the packages
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
    rolespec_validate: false
  vars:
    kube_packages_containerd_version: "{{ __adopt_containerd_version }}"

- name: Node | Switch containerd and the kubelet to the packages
  quorum.kubernetes.adoption_step:
    step: node
    documents: "{{ __adopt_plan.plan.documents }}"
    kubelet_extra_args: "{{ kube_kubelet_extra_args + quorum_host.added_kubelet_args }}"
    kubelet_patch: "{{ quorum_host.kubelet_patch }}"
    keep_runtime: "{{ quorum_host.unmanaged_runtime }}"
    services: "{{ quorum_host.rollout.probes.services | default([]) }}"
    timeout: "{{ adopt_timeout }}"

---
- name: Nodes | Create and delete RuntimeClasses
  quorum.kubernetes.kube_runtime_classes:
    names: "{{ quorum_plan.runtime_classes }}"
  when: quorum_plan.runtime_classes | default(none) is not none

- name: Nodes | Set node labels and taints
  quorum.kubernetes.kube_node:
    nodes: "{{ __handover_nodes_to_patch }}"
  when: __handover_nodes_to_patch | length > 0

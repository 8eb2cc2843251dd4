---
- name: Control plane | Uncordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ upgrade_node_name }}"
    state: schedulable
    own_cordon_only: true
  when: __upgrade_may_uncordon
  vars: {__quorum_cleanup: true}

- name: Control plane | Return the control plane to service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: come_back
  vars:
    control_plane_node_name: "{{ upgrade_node_name }}"
    control_plane_load_balancers: "{{ upgrade_load_balancers }}"

- name: Control plane | Report a kubelet that was rolled back
  ansible.builtin.import_tasks: kubelet_report.yml

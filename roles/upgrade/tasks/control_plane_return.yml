---
- name: Control plane | Uncordon the node
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: uncordon
  vars:
    __rollout_delegate: "{{ inventory_hostname }}"
  when: __upgrade_may_uncordon

- name: Control plane | Return the control plane to service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: come_back
  vars:
    control_plane_node_name: "{{ upgrade_node_name }}"
    control_plane_load_balancers: "{{ upgrade_load_balancers }}"

- name: Control plane | Report a kubelet that was rolled back
  ansible.builtin.import_tasks: kubelet_report.yml

---
- name: Trial | Take the control plane out of service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: leave
  vars:
    control_plane_node_name: "{{ upgrade_node_name }}"
    control_plane_load_balancers: "{{ upgrade_load_balancers }}"
    control_plane_local_etcd: false  # etcd keeps running
    control_plane_gate_timeout: "{{ upgrade_gate_timeout }}"

- name: Trial | Switch the control plane
  block:
    - name: Trial | Restart the API server, controller manager and scheduler
      quorum.kubernetes.kubeadm_trial:
        state: "{{ 'absent' if quorum_plan.upgrade.action == 'rollback' else 'present' }}"
        version: "{{ __quorum_version }}"
        previous: "{{ quorum_plan.upgrade.current }}"
        timeout: "{{ upgrade_gate_timeout }}"
      register: __upgrade_switch
  always:
    - name: Trial | Return the control plane to service
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: come_back
      vars:
        control_plane_node_name: "{{ upgrade_node_name }}"
        control_plane_load_balancers: "{{ upgrade_load_balancers }}"
        control_plane_return_timeout: "{{ 60 if __upgrade_switch.ready | default(true) else 0 }}"

# A rollback cannot wait for this: the control planes that are still in the trial may be what keeps the cluster unhealthy.
- name: Trial | Wait until the control plane is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    static_pods: true
    etcd: true
    nodes_ready: ["{{ upgrade_node_name }}"]
    timeout: "{{ upgrade_gate_timeout }}"
  when: quorum_plan.upgrade.action == 'trial'

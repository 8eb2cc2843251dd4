---
- name: Control plane | Wait until the node may be disturbed
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: admit
  vars: &drain
    hooks_operation: upgrade
    __rollout_drains: "{{ __upgrade_step.drain }}"
    __rollout_needs_gate: "{{ __upgrade_disturbs_pods }}"
    __rollout_delegate: "{{ inventory_hostname }}"

- name: Control plane | Upgrade the control plane
  block:
    # The drain comes first, because replacing the static pods restarts the kubelet.
    - name: Control plane | Drain the node
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: drain
      vars: *drain
      when: __upgrade_step.drain or not __upgrade_keeps_kubelet

    - name: Control plane | Take the control plane out of service
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: leave
      vars:
        control_plane_node_name: "{{ upgrade_node_name }}"
        control_plane_load_balancers: "{{ upgrade_load_balancers }}"
        control_plane_local_etcd: "{{ upgrade_local_etcd }}"
        control_plane_gate_timeout: "{{ upgrade_gate_timeout }}"

    - name: Control plane | Run kubeadm upgrade
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ __quorum_version }}"
        ignore_preflight_errors: "{{ __upgrade_ignored }}"
        disabled_addons: "{{ hostvars[upgrade_speaker].__upgrade_plan.disabled_addons }}"
        timeouts: "{{ kube_timeouts }}"
        drained: "{{ upgrade_load_balancers | length > 0 }}"
        keeps_kubelet: "{{ __upgrade_keeps_kubelet }}"
        kubelet: "{{ quorum_plan.corrections.kubelets[inventory_hostname] | default({}) }}"
        timeout: "{{ upgrade_timeout }}"
      register: __upgrade_kubeadm

    - name: Control plane | Upgrade the kubelet
      ansible.builtin.include_tasks: kubelet.yml

    # This failure rolls nothing back: another etcd member may be down, and a rollback can restart this one.
    - name: Control plane | Wait until the control plane is healthy
      quorum.kubernetes.kube_health:
        api_ready: true
        static_pods: true
        etcd: true
        nodes_ready: ["{{ upgrade_node_name }}"]
        timeout: "{{ upgrade_gate_timeout }}"

    - name: Control plane | Run the before_uncordon hooks
      ansible.builtin.import_role:
        name: quorum.kubernetes.hooks
        rolespec_validate: false
      vars:
        hooks_point: before_uncordon
        hooks_operation: upgrade

    # A node that keeps its kubelet has no cordon, so only these files tell the next run that it is unfinished.
    - name: Control plane | Discard the files of the previous version
      quorum.kubernetes.kubelet_checkpoint:
        state: absent
      when: __upgrade_keeps_kubelet and __upgrade_kubelet.missing is defined
  always:
    - name: Control plane | Return the node to service
      ansible.builtin.import_tasks: control_plane_return.yml

- name: Control plane | Wait for the workloads
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
  vars: *drain
  when: __upgrade_disturbs_pods

# kubeadm starts this rollout on the last control plane. Without kube-proxy, a node would keep routing to the pods that the
# next drain evicts.
- name: Control plane | Wait for the rollout of kube-proxy
  quorum.kubernetes.kube_health:
    kube_proxy: true
    advance_kube_proxy: true
    timeout: 60
  failed_when: false  # a node that is down stalls it; the final health check requires it
  when: inventory_hostname == ansible_play_hosts_all[-1]

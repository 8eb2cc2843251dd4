# If a step after the drain fails, the node stays cordoned, and the next run starts with it.
---
- name: Host | Run the before_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: before_drain
    hooks_operation: patch
  when: quorum_host.is_node

- name: Host | Wait until earlier nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    batch: "{{ __quorum_batch_nodes }}"
    state: "{{ 'admitted' if __patch_step.drain else 'recorded' }}"
    pending: "{{ __quorum_pending_nodes | default(omit) }}"
    wait_for_workloads: true
    empty_dir: "{{ patch_empty_dir }}"
    unmanaged: "{{ patch_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ patch_allow_downtime }}"
    timeout: "{{ patch_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true
  when: quorum_host.is_node and not __patch_step.resumed

- name: Host | Drain the node
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    state: drained
    empty_dir: "{{ patch_empty_dir }}"
    unmanaged: "{{ patch_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ patch_allow_downtime }}"
    timeout: "{{ patch_drain_timeout }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  throttle: 8  # limits the memory used on the control plane; below sshd's MaxSessions
  when: __patch_step.drain

- name: Host | Run the after_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: after_drain
    hooks_operation: patch
  when: quorum_host.is_node

- name: Host | Take the control plane out of service
  ansible.builtin.include_role:
    name: quorum.kubernetes.control_plane
    tasks_from: leave
  vars:
    control_plane_gate_timeout: "{{ patch_gate_timeout }}"
    __control_plane_may_repair: "{{ __patch_step.resumed }}"
  when: __patch_is_control_plane

- name: Host | Update, reboot and verify the host
  block:
    - name: Host | Hand containerd over
      ansible.builtin.include_role:
        name: quorum.kubernetes.container_runtime
        tasks_from: swap
      vars:
        __container_runtime_step: apply
      when: quorum_host.adopts_runtime | default(false)

    - name: Host | Install the updates
      quorum.kubernetes.host_patch:
        step: update
        pins: "{{ patch_pins }}"
        containerd_version: "{{ __patch_containerd_version }}"
        keep_runtime: "{{ quorum_host.unmanaged_runtime | default(false) }}"
        reboot: "{{ patch_reboot }}"
        controller_boot_id: "{{ __patch_controller_boot_id }}"
        probes: "{{ __patch_probes }}"
        virtual_endpoint: "{{ __patch_virtual_endpoint }}"
        timeout: "{{ patch_gate_timeout }}"
        proxy: "{{ quorum_proxy }}"
      register: __patch_update

    - name: Host | Reboot the host
      ansible.builtin.include_tasks: reboot.yml
      when: __patch_update.reboot

    - name: Host | Verify the host
      ansible.builtin.import_tasks: verify.yml
  always:
    # After a failure this does not wait: haproxy's health checks keep clients away from a broken API server.
    - name: Host | Return the control plane to service
      ansible.builtin.include_role:
        name: quorum.kubernetes.control_plane
        tasks_from: come_back
      vars:
        control_plane_return_timeout: "{{ patch_gate_timeout | int if __patch_health.nodes is defined else 0 }}"
      when: __patch_is_control_plane

- name: Host | Run the before_uncordon hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: before_uncordon
    hooks_operation: patch
  when: quorum_host.is_node

- name: Host | Uncordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    state: schedulable
    own_cordon_only: true
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  when: quorum_host.is_node
  vars: {__quorum_cleanup: true}

- name: Host | Record that the host is back in service
  quorum.kubernetes.host_patch:
    step: complete

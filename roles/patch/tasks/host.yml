# If a step after the drain fails, the node stays cordoned, and the next run starts with it.
---
- name: Host | Wait until the node may be disturbed
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: admit
  vars: &drain
    hooks_operation: patch
    __rollout_drains: "{{ __patch_step.drain }}"
    __rollout_needs_gate: "{{ not __patch_step.resumed }}"
  when: quorum_host.is_node

- name: Host | Drain the node
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: drain
  vars: *drain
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
        reboot: "{{ kube_reboot }}"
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
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: uncordon
  when: quorum_host.is_node

- name: Host | Record that the host is back in service
  quorum.kubernetes.host_patch:
    step: complete

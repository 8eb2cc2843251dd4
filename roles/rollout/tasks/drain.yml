# The caller sets hooks_operation and __rollout_drains.
---
- name: Drain | Drain the node
  quorum.kubernetes.kube_drain:
    node: "{{ __rollout_node }}"
    state: drained
    empty_dir: "{{ kube_drain_empty_dir }}"
    unmanaged: "{{ kube_drain_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
    wait_for_workloads: "{{ __rollout_is_removal | default(omit) }}"
    timeout: "{{ kube_drain_timeout }}"
  delegate_to: "{{ __rollout_delegate }}"
  throttle: 8  # limits the memory used on the control plane; below sshd's MaxSessions
  when: __rollout_drains

- name: Drain | Run the after_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: after_drain

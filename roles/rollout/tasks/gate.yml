# The workload gate precedes whatever disturbs pods, and recover.yml follows it. One call covers the batch.
---
- name: Gate | Wait for earlier nodes, and record what these provide
  quorum.kubernetes.kube_drain:
    node: "{{ __rollout_nodes[0] }}"
    batch: "{{ __rollout_nodes }}"
    state: "{{ 'admitted' if __rollout_drains | default(false) else 'recorded' }}"
    purpose: "{{ __rollout_purpose | default(omit) }}"
    pending: "{{ __quorum_pending_nodes | default(omit) }}"
    wait_for_workloads: "{{ not __rollout_is_repair | default(false) }}"
    empty_dir: "{{ kube_drain_empty_dir | bool if __rollout_drains | default(false) else omit }}"
    unmanaged: "{{ kube_drain_unmanaged | bool if __rollout_drains | default(false) else omit }}"
    ignore_budgets: "{{ __quorum_ignored_budgets if __rollout_drains | default(false) else omit }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
    timeout: "{{ kube_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ __rollout_delegate }}"
  run_once: true
  when: __rollout_nodes | length > 0

---
- name: Apart | Find the workers that run the same application
  quorum.kubernetes.kube_drain_plan:
    nodes: "{{ __rollout_plan.nodes }}"
    restart_batch: "{{ quorum_plan.upgrade_batch }}"
  delegate_to: "{{ __rollout_delegate }}"
  register: __rollout_sharing
  run_once: true

- name: Apart | Decide the batches
  quorum.kubernetes.plan_steps:
    phase: "{{ rollout_phase }}"
    apart: "{{ __rollout_sharing.apart | default([]) }}"
  run_once: true

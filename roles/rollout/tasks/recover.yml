# If this fails, all hosts of the batch fail, which ends the run.
---
- name: Recover | Wait until the nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ __rollout_nodes[0] }}"
    batch: "{{ __rollout_nodes }}"
    state: recovered
    allow_downtime: "{{ kube_allow_workload_downtime }}"
    timeout: "{{ kube_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ __rollout_delegate }}"
  run_once: true
  when: __rollout_nodes | length > 0

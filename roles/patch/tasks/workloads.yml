---
# One call covers the batch. If it fails, all its hosts fail, which ends the run.
- name: Workloads | Wait until the nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    batch: "{{ __quorum_batch_nodes }}"
    state: recovered
    allow_downtime: "{{ patch_allow_downtime }}"
    timeout: "{{ patch_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

---
# One call covers the batch. If it fails, all its hosts fail, which ends the run.
- name: Workloads | Wait until the nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ upgrade_node_name }}"
    batch: "{{ __quorum_batch_nodes }}"
    state: recovered
    allow_downtime: "{{ upgrade_allow_downtime }}"
    timeout: "{{ upgrade_drain_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ upgrade_speaker }}"
  run_once: true

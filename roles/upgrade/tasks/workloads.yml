---
# One call covers the batch. If it fails, all its hosts fail, which ends the run.
- name: Workloads | Wait until the evicted workloads are ready
  quorum.kubernetes.kube_drain:
    node: "{{ upgrade_node_name }}"
    state: recovered
    allow_downtime: "{{ upgrade_allow_downtime }}"
    timeout: "{{ upgrade_drain_timeout }}"
  delegate_to: "{{ upgrade_speaker }}"
  run_once: true

---
# One call covers the batch. If it fails, all its hosts fail, which ends the run.
- name: Workloads | Wait until the evicted workloads are ready
  quorum.kubernetes.kube_drain:
    node: "{{ quorum_host.node_name }}"
    state: recovered
    allow_downtime: "{{ patch_allow_downtime }}"
    timeout: "{{ patch_drain_timeout }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

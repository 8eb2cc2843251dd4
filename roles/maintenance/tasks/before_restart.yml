# The workload gate of a step that disturbs pods without a drain. __maintenance_restarted has the hosts of the batch that
# it concerns. after_restart.yml follows the step.
---
- name: Before a restart | Wait for earlier nodes, and record what these provide
  quorum.kubernetes.kube_drain:
    node: "{{ __maintenance_restarted_nodes[0] }}"
    batch: "{{ __maintenance_restarted_nodes }}"
    state: recorded
    wait_for_workloads: "{{ not __maintenance_is_repair | default(false) }}"
    allow_downtime: "{{ maintenance_allow_downtime }}"
    timeout: "{{ maintenance_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

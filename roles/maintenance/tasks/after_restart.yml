---
- name: After a restart | Wait until the nodes provide what they did before
  quorum.kubernetes.kube_drain:
    node: "{{ __maintenance_restarted_nodes[0] }}"
    batch: "{{ __maintenance_restarted_nodes }}"
    state: recovered
    allow_downtime: "{{ maintenance_allow_downtime }}"
    timeout: "{{ maintenance_timeout }}"
    recovery_timeout: "{{ __quorum_recovery_timeout | default(omit) }}"
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

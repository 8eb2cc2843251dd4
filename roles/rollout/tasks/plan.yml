---
- name: Plan | Decide the hosts and batches of the next steps
  quorum.kubernetes.plan_steps:
    phase: "{{ rollout_phase }}"
  register: __rollout_plan
  run_once: true

- name: Plan | Keep the members of an application in separate batches
  ansible.builtin.include_tasks: apart.yml
  run_once: true
  when: __rollout_plan.nodes | default([]) | length > 0  # undefined after --start-at-task, which a later task refuses

---
# The final cluster.yml replaces the registered result with its own plan.
- name: Plan | Keep the plan of the restore
  ansible.builtin.set_fact:
    __restore_plan: "{{ __preflight_plan.restore }}"
  run_once: true

---
- name: Trial | Show the result
  ansible.builtin.debug:
    msg: "{{ __upgrade_results[quorum_plan.upgrade.action] }}"
  vars:
    __upgrade_switched: "{{ quorum_plan.upgrade.hosts | sort | join(', ') }}"
    __upgrade_results:
      trial: "Trial of {{ __quorum_version }} started on {{ __upgrade_switched }}. The cluster stays at {{ quorum_plan.upgrade.current }}."
      rollback: "Rolled back to {{ quorum_plan.upgrade.current }} on {{ __upgrade_switched }}."
  when: not ansible_check_mode
  run_once: true

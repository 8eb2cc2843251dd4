---
- name: Plan | Show the plan of the trial
  ansible.builtin.debug:
    msg: "{{ __upgrade_summaries[quorum_plan.upgrade.action] }}"
  vars:
    __upgrade_pending: "Control planes to restart, one at a time: {{ quorum_plan.upgrade.hosts | join(', ') or 'none' }}."
    __upgrade_summaries:
      trial:
        - "Trial of {{ __quorum_version }}: only the API servers, controller managers and schedulers change. No node is drained."
        - "{{ __upgrade_pending }}"
        - "To roll back, set the inventory back to {{ quorum_plan.upgrade.current }} and run upgrade.yml."
        - "To commit, run upgrade.yml -e kube_confirm_upgrade={{ kube_cluster_name }}"
      rollback:
        - "Rollback of the trial to {{ quorum_plan.upgrade.current }}. No node is drained, and all data is kept."
        - "{{ __upgrade_pending }}"
      commit:
        - "This upgrade commits the trial. It cannot be rolled back."
  when: quorum_plan.upgrade.action in ['trial', 'rollback', 'commit']
  run_once: true

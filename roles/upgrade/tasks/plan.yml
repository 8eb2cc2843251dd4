---
- name: Plan | Plan the upgrade
  quorum.kubernetes.kube_upgrade_plan:
    version: "{{ __quorum_version }}"
    images: "{{ upgrade_images }}"
    hosts: "{{ __upgrade_nodes }}"
    control_planes: "{{ quorum_plan.restart_order | default([]) }}"
    batch: "{{ kube_upgrade_batch }}"
    disabled_addons: "{{ __upgrade_disabled_addons }}"
    ignore_preflight_errors: "{{ __upgrade_ignored }}"
    trial: "{{ __upgrade_action == 'trial' }}"
    refuse_removed_apis: "{{ quorum_plan.upgrade.refuses_removed_apis | default(false) }}"
    emulated: "{{ quorum_plan.upgrade.trial.emulated | default('') }}"
    downgrade: "{{ __upgrade_action == 'downgrade' }}"
    route: "{{ __upgrade_route.step | default({}) }}"
    empty_dir: "{{ kube_drain_empty_dir }}"
    unmanaged: "{{ kube_drain_unmanaged }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
    allow_downtime: "{{ kube_allow_workload_downtime }}"
  register: __upgrade_plan

- name: Plan | Show the upgrade plan
  ansible.builtin.debug:
    msg: "{{ __upgrade_lines }}"
  when: __upgrade_lines | length > 0
  run_once: true

- name: Plan | Show the corrected settings
  ansible.builtin.debug:
    msg: "the last run failed, so this one applies what differs in the inventory: {{ quorum_plan.corrections.names | join(', ') }}"
  when: quorum_plan.corrections.names | default([]) | length > 0
  run_once: true

- name: Plan | Show the steps of stacked etcd
  ansible.builtin.debug:
    msg: "{{ quorum_plan.etcd_upgrade.lines }}"
  when: not __upgrade_route and __upgrade_action in ['upgrade', 'commit'] and quorum_plan.etcd_upgrade.lines | default([]) | length > 0
  run_once: true

- name: Plan | Refuse a route that a later step would stop
  ansible.builtin.fail:
    msg: >-
      E0535 the route to {{ __upgrade_route.step.last }} is blocked, so the upgrade has not started.
      Fix: resolve the errors in the plan above, and run again
  when: __upgrade_obstacles | length > 0
  run_once: true

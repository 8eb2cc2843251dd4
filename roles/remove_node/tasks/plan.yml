---
# remove_node_speakers lists the healthy control planes that remain. API calls are delegated to the first one.
- name: Plan | Require a remaining healthy control plane
  ansible.builtin.assert:
    that: remove_node_speakers | length > 0
    fail_msg: >-
      E1002 no healthy control plane would remain after removing {{ __remove_node_hosts | join(', ') }}.
      Fix: repair or add a control plane first, or reset the whole cluster with reset.yml
    quiet: true
  run_once: true

- name: Plan | Plan the removal of all hosts
  quorum.kubernetes.kube_removal:
    hosts: "{{ __remove_node_hosts }}"
    host_plans: "{{ __remove_node_host_plans }}"
    local_etcd: "{{ remove_node_local_etcd }}"
    confirm_stranded_data: "{{ __quorum_confirmed_stranded_data }}"
  register: __remove_node_plan
  when: inventory_hostname == __remove_node_delegate

- name: Plan | Preview the drains
  quorum.kubernetes.kube_drain_plan:
    nodes: "{{ __remove_node_drained }}"
    ignore_budgets: "{{ __quorum_ignored_budgets }}"
  vars:
    __remove_node_drained: "{{ (__remove_node_plan.removals | default({})).values() | selectattr('drain') | map(attribute='name') }}"
  register: __remove_node_preview
  when: __remove_node_drained | length > 0

- name: Plan | Show the effect on workloads
  ansible.builtin.debug:
    msg: "{{ __remove_node_lines }}"
  vars:
    __remove_node_lines: "{{ __remove_node_plan.lines | default([]) + __remove_node_preview.lines | default([]) }}"
  when: __remove_node_lines | length > 0

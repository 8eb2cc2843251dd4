---
- name: Inspect the host
  block:
    - name: Read the host's settings
      quorum.kubernetes.adoption_info:
      register: __adopt_survey
      no_log: true
      ignore_unreachable: true  # the plan reports it
      any_errors_fatal: false  # it would override ignore_unreachable
  rescue:
    - name: Report the failure that no_log hides
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }}"

- name: Connect to the host
  quorum.kubernetes.builtin_stat:
    path: /
  register: __adopt_connection
  when: "'censored due to no log' in __adopt_survey.msg | default('')"  # this task shows the SSH error
  ignore_unreachable: true
  any_errors_fatal: false

- name: Check and describe the cluster
  quorum.kubernetes.adoption_plan:
    directory: "{{ adopt_directory }}"
    described: "{{ adopt_inventory }}"
    allow_changes: "{{ adopt_allow_changes }}"
  register: __adopt_plan
  run_once: true

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ __adopt_plan.lines }}"
  run_once: true

- name: Group the hosts by their steps
  ansible.builtin.add_host:
    name: "{{ __adopt_assignment.1 }}"
    # quorum_adopt_backup, quorum_adopt_control_planes, quorum_adopt_etcd, quorum_adopt_hosts,
    # quorum_adopt_proxy, quorum_adopt_second_backup, quorum_adopt_unfinished
    groups: "quorum_adopt_{{ __adopt_assignment.0.key }}"
  loop: >-
    {{ [] if ansible_check_mode else __adopt_plan.plan.steps | default({}) | dict2items
       | rejectattr('key', 'in', ['one_by_one', 'in_batches']) | subelements('value') }}
  loop_control:
    loop_var: __adopt_assignment
    label: "{{ __adopt_assignment.1 }}"
  changed_when: false  # only changes the in-memory inventory

- name: Group the hosts for the checks of check mode
  ansible.builtin.add_host:
    name: "{{ __adopt_probed.key }}"
    groups: quorum_adopt_checked
    __adopt_probes: "{{ __adopt_probed.value }}"
  loop: "{{ __adopt_plan.probes | default({}) | dict2items }}"
  loop_control:
    loop_var: __adopt_probed
    label: "{{ __adopt_probed.key }}"
  changed_when: false  # only changes the in-memory inventory

---
- name: Read kubespray's settings
  quorum.kubernetes.adoption_info:
  register: __adopt_survey
  no_log: true
  # The next task reports these hosts, because no_log hides the reason here.
  failed_when: false
  ignore_unreachable: true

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
    name: "{{ item.1 }}"
    groups: "quorum_adopt_{{ item.0.key }}"
  loop: "{{ [] if ansible_check_mode else __adopt_plan.plan.groups | default({}) | dict2items | subelements('value') }}"
  loop_control:
    label: "{{ item.1 }}"
  changed_when: false  # only changes the in-memory inventory

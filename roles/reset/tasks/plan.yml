# Establishes the cluster of every host. The playbook sets __reset_control_planes.
---
- name: Plan | Gather host facts
  quorum.kubernetes.kubeadm_info: &without_waiting
    peers: true
    api_timeout: 0
    running_timeout: 0
  register: __reset_info
  failed_when: false  # a damaged host can be reset
  ignore_unreachable: true
  any_errors_fatal: false  # like run_once, it would override ignore_unreachable

- name: Plan | Gather facts from the control planes that --limit excludes
  quorum.kubernetes.kubeadm_info: *without_waiting
  delegate_to: "{{ __reset_delegate }}"
  loop: "{{ __reset_control_planes | reject('in', ansible_play_hosts_all) if inventory_hostname == ansible_play_hosts[0] else [] }}"
  loop_control: {loop_var: __reset_delegate}
  register: __reset_delegated
  failed_when: false  # a reinstalled host may lack Python
  ignore_unreachable: true
  any_errors_fatal: false

- name: Plan | Check that all hosts belong to this cluster
  quorum.kubernetes.reset_plan:
    confirmation: "{{ reset_confirm }}"
  register: __reset_plan
  run_once: true

---
- name: Gather host facts
  ansible.builtin.import_tasks: facts.yml

- name: Gather facts from the servers that --limit excludes
  quorum.kubernetes.kubeadm_info:
    resolve: >-
      {{ ([__preflight_delegate, hostvars[__preflight_delegate].ansible_host | default(__preflight_delegate)]
          + __preflight_endpoint_name) | unique }}
    resolver_file: "{{ preflight_resolver_file }}"
    ports: "{{ __preflight_ports | map('int') | unique }}"
    paths: "{{ preflight_paths }}"
    controller_time: "{{ now().timestamp() }}"
  delegate_to: "{{ __preflight_delegate }}"
  loop: "{{ __preflight_delegates | default([]) if inventory_hostname == ansible_play_hosts[0] else [] }}"
  loop_control: {loop_var: __preflight_delegate}
  register: __preflight_delegated
  # With run_once or any_errors_fatal, an unreachable delegate would end the play despite ignore_unreachable.
  run_once: "{{ __preflight_delegates | default([]) | length == 0 }}"
  any_errors_fatal: false
  failed_when: false  # a reinstalled host may lack Python
  ignore_unreachable: true  # the plan needs only one reachable control plane

- name: Run preflight checks and compute the plan
  quorum.kubernetes.cluster_plan:
    purpose: "{{ preflight_purpose }}"
  register: __preflight_plan
  run_once: true

- name: Store the plan for all roles
  ansible.builtin.set_fact:  # noqa: var-naming[no-role-prefix] - all roles share it
    quorum_plan: "{{ __preflight_plan.plan | mandatory(__preflight_no_plan) }}"
  run_once: true

- name: Group the hosts by their steps
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: plan
  vars:
    rollout_phase: "{{ preflight_purpose }}"

# Control planes that --limit excludes are locked too, or two runs with different limits would not exclude each other.
- name: Lock the control planes
  ansible.builtin.import_tasks: lock.yml
  vars:
    __preflight_lock_hosts: >-
      {{ __preflight_control_planes | map(attribute='key') | difference(ansible_play_hosts_all) | union(__preflight_lock_required) | sort }}
    __preflight_lock_required: "{{ __preflight_control_planes | rejectattr('value.state', 'eq', 'unknown') | map(attribute='key') }}"
  when: not quorum_plan.restore_only  # restore.yml has the lock, and nothing follows

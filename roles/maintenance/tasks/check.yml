---
- name: Check | Require at least one host
  ansible.builtin.assert:
    that: __maintenance_hosts | length > 0
    fail_msg: >-
      E2510 kube_maintenance_hosts is empty. Fix: list the hosts to drain, for example
      -e kube_maintenance_hosts={{ __maintenance_example }}
    quiet: true
  run_once: true

- name: Check | Require that all hosts are nodes
  ansible.builtin.assert:
    that: __maintenance_unknown | length == 0
    fail_msg: >-
      E2511 {{ __maintenance_unknown | join(', ') }} is neither in kube_control_plane nor in kube_node.
      Fix: use hosts from the inventory ({{ maintenance_nodes | join(', ') }})
    quiet: true
  run_once: true

- name: Check | Allow only one control plane at a time
  ansible.builtin.assert:
    that: __maintenance_chosen_control_planes | length <= 1
    fail_msg: >-
      E2512 {{ __maintenance_chosen_control_planes | join(' and ') }} are control planes, and only one may be out of service.
      Fix: run maintenance.yml for one control plane at a time
    quiet: true
  run_once: true

- name: Check | Group the hosts
  ansible.builtin.add_host:
    name: "{{ __maintenance_host }}"
    groups: quorum_selected
  loop: "{{ __maintenance_hosts }}"
  loop_control: {loop_var: __maintenance_host}
  changed_when: false  # only changes the in-memory inventory

---
# One further step of a route: verify the last one, plan again from the cluster's facts, and upgrade.

- name: Verify the step
  hosts: "{{ groups['quorum_first'][:1] if __is_next else [] }}"
  gather_facts: false
  become: true
  vars: &round
    __route: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].__preflight_plan.route | default({}) }}"
    __is_next: "{{ __route.next_round | default(0) == __upgrade_round | default(1) and not ansible_check_mode }}"
    __is_due: "{{ __route.round | default(0) == __upgrade_round | default(1) }}"
  tasks:
    - name: Wait until the cluster and its applications are healthy
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_gate

    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: deadline
      vars:
        __later_hosts: "{{ quorum_plan.restart_order + groups['kube_node'] | default([]) }}"
      when: quorum_plan.stop | length > 0

- name: Gather facts and plan
  ansible.builtin.import_playbook: hosts.yml
  vars:
    <<: *round
    __purpose: upgrade
    __required_group: quorum_planned
    __queried_hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer|etcd)$' if __is_next or __is_due else [] }}"

- name: Plan the step
  ansible.builtin.import_playbook: upgrade_plan.yml
  vars: *round

- name: Transfer the bundle
  ansible.builtin.import_playbook: bundle.yml
  vars: *round

- name: Upgrade the hosts
  ansible.builtin.import_playbook: upgrade_hosts.yml
  vars: *round

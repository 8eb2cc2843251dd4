---
# One further step of a route: verify the last one, plan again from the cluster's facts, and upgrade.

- name: Verify the step
  hosts: quorum_upgrade_next
  gather_facts: false
  become: true
  tasks:
    - name: Wait until the cluster and its applications are healthy
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_gate

    - name: Check the deadline
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: deadline
      vars:
        __rollout_later: "{{ quorum_plan.restart_order + groups['kube_node'] | default([]) }}"

- name: Gather facts and plan
  ansible.builtin.import_playbook: hosts.yml
  vars:
    __purpose: upgrade
    __required_group: quorum_planned
    __queried_hosts: quorum_replan

- name: Plan the step
  ansible.builtin.import_playbook: upgrade_plan.yml

- name: Transfer the bundle
  ansible.builtin.import_playbook: bundle.yml

- name: Upgrade the hosts
  ansible.builtin.import_playbook: upgrade_hosts.yml

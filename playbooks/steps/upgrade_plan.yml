---
# Asks the cluster what is left to do on each node.

- name: Plan the upgrade
  hosts: "{{ groups['quorum_first'] | default([]) if __is_due | default(true) else [] }}"
  any_errors_fatal: true
  gather_facts: false
  become: true
  tasks:
    - name: Show the upgrade plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: plan
      vars:
        upgrade_hosts: "{{ dict(__nodes | zip(__nodes | map('extract', quorum_plan.hosts, 'node_name'))) }}"
        __nodes: >-
          {{ (quorum_plan.restart_order + groups['kube_node'] | default([]) | select('in', groups['quorum_planned']) | list)
             | unique }}
      when: quorum_plan.upgrade.action != 'rollback'  # which must work without the API

    - name: Show the plan of a trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_plan

# A trial and its rollback plan no steps, so they have no hosts to group.
- name: Group the hosts to upgrade
  hosts: "{{ '~^(kube_control_plane|kube_node)$,&quorum_planned' if 'quorum_planned' in groups and __is_due | default(true) else [] }}"
  gather_facts: false
  tasks:
    - name: Group the hosts by pending upgrade step
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: group
      when: quorum_plan.upgrade.action not in ['trial', 'rollback']

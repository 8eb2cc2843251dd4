---
- name: Try the downloads of all steps
  hosts: quorum_upgrade_sources
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Try the packages and images
      ansible.builtin.include_role:
        name: quorum.kubernetes.upgrade
        tasks_from: route_sources

# Asks the cluster what is left to do on each node.
- name: Plan the upgrade
  hosts: quorum_upgrade_plan
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Show the upgrade plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: plan
      when: quorum_plan.upgrade.action != 'rollback'  # which must work without the API

    - name: Show the plan of a trial
      ansible.builtin.import_role:
        name: quorum.kubernetes.upgrade
        tasks_from: trial_plan

    - name: Group the hosts by their remaining steps
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: upgrade_nodes

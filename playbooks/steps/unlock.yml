---
# Releases the lock on all control planes. A run that does not get here releases it when ansible-playbook exits.
- name: Release the cluster lock
  hosts: quorum_planned
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Release the lock
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: unlock
      delegate_to: "{{ quorum_plan.first_control_plane }}"
      run_once: true
      when: quorum_plan.hosts[quorum_plan.first_control_plane].state != 'unknown'

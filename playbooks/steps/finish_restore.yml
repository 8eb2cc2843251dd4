---
# Runs as soon as an API server serves the restored data. The importing playbook sets `__phase` to the group of hosts.
- name: Finish the restore
  hosts: "{{ [] if ansible_check_mode else groups[__phase | default('')] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Reconcile the restored Node objects with the hosts
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: nodes
    - name: Allow the other playbooks again
      ansible.builtin.include_role:
        name: quorum.kubernetes.restore
        tasks_from: end
      when: "'kube_control_plane' in group_names"

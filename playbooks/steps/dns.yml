---
# Runs before the final health check, which then waits for the new pods and spreads them over the nodes.

- name: Configure cluster DNS
  hosts: quorum_dns
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Apply the DNS settings
      ansible.builtin.include_role:
        name: quorum.kubernetes.cluster_dns
      when: not ansible_check_mode or quorum_plan.can_check_cluster or __purpose | default('') == 'upgrade'

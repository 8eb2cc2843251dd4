---
# Runs after the joins, because webhooks need nodes, and before the final health check, which may need a cloud controller.

- name: Apply your own manifests
  hosts: "{{ groups['quorum_manifests'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: quorum.kubernetes.manifests
      when: not ansible_check_mode or quorum_plan.can_check_cluster

---
# Runs before the first change, if a running cluster gets a new default Pod Security level.

- name: Check running pods against Pod Security
  hosts: "{{ groups['quorum_pod_security'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: List the violations
      ansible.builtin.include_role:
        name: quorum.kubernetes.security
        tasks_from: pod_security

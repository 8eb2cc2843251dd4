---
# Ansible continues when a host becomes unreachable. This play fails the run if that happened to one of `__followers`.

- name: Stop if a host became unreachable
  hosts: "{{ __followers | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that all hosts are still reachable
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: together

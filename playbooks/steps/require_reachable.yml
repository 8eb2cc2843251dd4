---
# Ansible continues when a host becomes unreachable. This play fails the run if that happened to one of `__required_hosts`.

- name: Stop if a host became unreachable
  hosts: "{{ __required_hosts | default([]) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that all hosts are still reachable
      ansible.builtin.include_role:
        name: quorum.kubernetes.preflight
        tasks_from: require_reachable

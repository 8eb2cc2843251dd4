---
# Runs before the first download. The container runtimes restart later, in the rollout of host_settings.yml.

- name: Install private CA certificates
  hosts: quorum_trust
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Update the trust store
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: trust

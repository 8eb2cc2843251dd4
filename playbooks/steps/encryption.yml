---
# Runs when the cluster is healthy and all API servers have restarted with the key.

- name: Encrypt or decrypt Secrets
  hosts: "{{ groups['quorum_encryption'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Switch the provider and rewrite the Secrets
      ansible.builtin.include_role:
        name: quorum.kubernetes.security

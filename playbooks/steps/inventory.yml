---
# Runs before any host is asked. `__confirmations` are variables that must come from the command line. `__warnings` says
# whether warnings are printed. `__operation` decides which errors stop the playbook (module_utils/checks/scope.py).

# One host is enough, and localhost if there is none, since that is an error too. Ansible would collect the variables of
# every host in the play. With --limit nobody knows which hosts are left.
- name: Check the inventory
  hosts: "{{ 'all:localhost' if ansible_limit is defined else (groups['all'] + ['localhost'])[:1] }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check every variable and group
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: inventory
      vars:
        __preflight_confirmations: "{{ __confirmations | default([]) }}"
        __preflight_warnings: "{{ __warnings | default(true) }}"
        __preflight_operation: "{{ 'inventory' if 'inventory' in ansible_run_tags else __operation | default('build') }}"

    - name: Sum up a check of the inventory alone
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: right
      tags: [never]  # but for --tags inventory, which cluster.yml knows

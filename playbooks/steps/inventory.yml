---
# Runs before any host is contacted. The importing playbook can set:
#   __operation      its operation, which decides which errors stop it (plugin_utils/_checks/scope.py)
#   __confirmations  the kube_confirm_* variables that must come from the command line
#   __warnings       whether warnings are printed
#   __required_group if it is a part of another playbook: the group whose hosts must stay reachable

# For speed the play targets a single host, because Ansible collects the variables of every host in a play. It falls back to
# localhost so that an empty inventory is reported too. With --limit it targets all hosts, because any one may be excluded.
# The cluster's hosts come first, because another host may need a connection plugin that is not installed.
- name: Validate the inventory
  hosts: >-
    {{ ['kube_control_plane', 'kube_node', 'load_balancer', 'etcd'] | select('in', groups) | list + ['all', 'localhost']
       if ansible_limit is defined else (__reached + groups['kube_control_plane'] | default([]) + groups['all'] + ['localhost'])[:1] }}
  gather_facts: false
  any_errors_fatal: true
  vars:
    # Ansible skips a host that an earlier play found unreachable.
    __reached: >-
      {{ groups['kube_control_plane'] | default([]) | map('extract', hostvars) | selectattr('__preflight_info.host', 'defined')
         | map(attribute='inventory_hostname') if hostvars is defined else [] }}
  tasks:
    - name: Validate all variables and groups
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: inventory
      vars:
        __preflight_confirmations: "{{ __confirmations | default([]) }}"
        __preflight_operation: "{{ 'inventory' if 'inventory' in ansible_run_tags else __operation | default('build') }}"

    - name: Report the result of --tags inventory
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        tasks_from: report_valid
      tags: [never]  # runs only with cluster.yml --tags inventory
      when: "'inventory' in ansible_run_tags"  # other playbooks' tags are inherited too, and override `never`

# This play never has hosts. Its lookup needs the main process, and does not work before the first play.
- name: Start with empty groups
  hosts: "{{ [] if __required_group is defined else query('quorum.kubernetes.forget_groups') }}"
  gather_facts: false

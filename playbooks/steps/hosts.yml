---
# Sets `quorum_plan` and the groups `quorum_*` of hosts that have something to do. `__purpose` is that of the playbook.

# Ansible goes through all hosts of a play whatever --tags says. Without hosts here there is no plan, and later plays have none.
- name: Look at the hosts
  hosts: "{{ [] if 'inventory' in ansible_run_tags else __looked_at | default('~^(kube_control_plane|kube_node|load_balancer|etcd)$') }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Ask them, and plan what each has to do
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        # The inventory is checked, and this would begin a process for each host.
        rolespec_validate: false
      vars:
        preflight_purpose: "{{ __purpose | default('build') }}"
        # With --limit w3, cluster.yml learns about the cluster by delegation.
        __preflight_delegates: "{{ __servers if __delegates and preflight_purpose == 'build' else [] }}"
        __delegates: "{{ ansible_limit is defined and not groups['kube_control_plane'] | select('in', ansible_play_hosts_all) | list }}"
        __servers: >-
          {{ (groups['kube_control_plane'] + groups['load_balancer'] | default([]) + groups['etcd'] | default([]))
             | unique | reject('in', ansible_play_hosts_all) }}

---
# Sets `quorum_plan` (what this run will do), `quorum_host` (one host's part of it) and the groups that later plays name
# (plugin_utils/_plan/steps.py). The importing playbook sets `__purpose`: build, upgrade, maintain or restore.

# With --tags inventory or `__has_no_hosts` this play gets no hosts, because Ansible spends time on each even if it skips all tasks.
# The groups then stay empty, so the later plays have no hosts either.
- name: Gather facts and plan
  hosts: >-
    {{ [] if 'inventory' in ansible_run_tags or __has_no_hosts | default(false)
       else query('quorum.kubernetes.hosts_to_plan', __queried_hosts | default('~^(kube_control_plane|kube_node|load_balancer|etcd)$')) }}
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Run the preflight checks and compute the plan
      ansible.builtin.import_role:
        name: quorum.kubernetes.preflight
        # The inventory is already validated, and argument validation would fork a process for each host.
        rolespec_validate: false
      # The plan decides whether the run can do without a host, unless an earlier plan already relies on it.
      ignore_unreachable: "{{ __required_group | default('') not in group_names }}"
      vars:
        preflight_purpose: "{{ __purpose | default('build') }}"
        __preflight_files: "{{ __validation.control_plane_files | default([]) if 'kube_control_plane' in group_names else [] }}"
        __preflight_vip: "{{ __validation.vip | default('') if 'load_balancer' in group_names else '' }}"
        __validation: "{{ __preflight_inventory | default(hostvars[groups['kube_control_plane'][0]].__preflight_inventory) | default({}) }}"
        # If --limit excludes all control planes, cluster.yml gathers the cluster's facts by delegation. patch.yml always does.
        __preflight_delegates: >-
          {{ __servers if __needs_all_servers | default(__must_delegate and preflight_purpose == 'build') else [] }}
        __must_delegate: "{{ ansible_limit is defined and not groups['kube_control_plane'] | select('in', ansible_play_hosts_all) | list }}"
        __servers: >-
          {{ (groups['kube_control_plane'] + groups['load_balancer'] | default([]) + groups['etcd'] | default([]))
             | unique | reject('in', ansible_play_hosts_all) }}

- name: Check the bundle
  hosts: quorum_bundle
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Check that the bundle has what the host needs
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: bundle_check

    - name: Plan the transfer
      ansible.builtin.include_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: bundle

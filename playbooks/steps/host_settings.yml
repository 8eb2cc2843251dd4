---
# This restarts nothing, so it needs no rollout. It comes first, so that clocks can be set before certificates are issued.
- name: Set up time synchronization, D-Bus and inotify limits
  hosts: quorum_baseline
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Add what the operating system lacks
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: baseline

# New hosts are prepared all at once. On hosts that are already in the cluster, this play only validates the pending
# changes; the next play applies them.
# rolespec_validate is off because it would add a task for every host, and the modules validate their arguments anyway.
- name: Prepare the hosts
  hosts: quorum_prepare
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &load_balancer
    load_balancer_backends: "{{ quorum_plan.load_balancer.backends }}"
    load_balancer_port: "{{ quorum_plan.load_balancer.bind_port }}"
    load_balancer_vip: "{{ quorum_plan.load_balancer.vip if __load_balancer_vrrp_settings else '' }}"
    host_has_load_balancer: "{{ quorum_host.has_load_balancer and 'quorum_keepalived' not in group_names }}"
  tasks:
    - name: Prepare packages, kernel, container runtime and haproxy
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        rolespec_validate: false
      vars:
        host_rollout: "{{ quorum_host.rollout.step }}"

    - name: Plan the rollout of the pending changes
      ansible.builtin.import_role:
        name: quorum.kubernetes.rollout
        tasks_from: plan
      vars:
        rollout_phase: host_changes

# If a host fails, its change is rolled back and the run stops.
- name: Roll out changed host settings
  hosts: quorum_host_changes
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ query('quorum.kubernetes.batches', 'quorum_host_changes') }}"
  vars:
    <<: *load_balancer
    host_rollout: apply
  roles:
    - role: quorum.kubernetes.rollout
      rollout_step: quorum_host_changes
      rollout_role: quorum.kubernetes.host
      rollout_tasks: main

# keepalived starts only after all other hosts are configured, because peers with different settings could both claim the virtual IP.
- name: Start keepalived
  hosts: quorum_keepalived
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *load_balancer
  tasks:
    - name: Configure the load balancer
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer

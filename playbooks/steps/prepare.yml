---
# This restarts nothing, so it needs no rollout. It comes first, so that clocks can be set before certificates are issued.
- name: Set up time synchronization, D-Bus and inotify limits
  hosts: "{{ groups['quorum_baseline'] | default([]) }}"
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
  hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer)$,&quorum_planned' if 'quorum_planned' in groups else [] }}"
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

    - name: Group the hosts with pending changes
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        tasks_from: group
        rolespec_validate: false

- name: Plan the batches of kubelet restarts
  ansible.builtin.import_playbook: restart_batches.yml
  vars:
    __restarting: "{{ groups['quorum_rollout_kubelet'] | default([]) }}"

# Changes are applied to one host at a time in this order: unhealthy hosts, a canary worker, then load balancers and control
# planes. The other workers follow in batches. If a host fails, its change is rolled back and the run stops.
- name: Roll out changed host settings
  hosts: "{{ __batches | flatten }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') }}"
  vars:
    <<: *load_balancer
    __workers: "{{ groups['quorum_rollout_worker'] | default([]) }}"
    __one_by_one: >-
      {{ groups['quorum_rollout_broken'] | default([]) + __workers[:1] + groups['quorum_rollout_server'] | default([]) }}
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __apart: "{{ hostvars[(groups['quorum_first'] | default(['localhost']))[0]].__maintenance_apart | default([]) }}"
    __batches: "{{ (__one_by_one + __workers[1:]) | quorum.kubernetes.worker_batches(__plan, __one_by_one | length, apart=__apart) }}"
    __maintenance_restarted: >-
      {{ ansible_play_batch | select('in', groups['quorum_rollout_kubelet'] | default([]))
         | select('in', groups['quorum_restart_disturbs_pods'] | default([])) }}
  tasks:
    - name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: before_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

    - name: Apply the settings and verify the host
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        rolespec_validate: false
      vars:
        host_rollout: apply

    - name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: after_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

# keepalived starts only after all other hosts are configured, because peers with different settings could both claim the virtual IP.
- name: Start keepalived
  hosts: "{{ groups['quorum_keepalived'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *load_balancer
  tasks:
    - name: Configure the load balancer
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer

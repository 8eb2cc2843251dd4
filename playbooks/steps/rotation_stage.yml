---
# Performs the stage `__stage` of a key rotation, if it is the next one. Then all hosts report their progress again, so the
# following stage cannot start while a host is behind.

- name: Prepare the cluster for the stage {{ __stage | default('') }}
  hosts: "{{ groups['quorum_first'] if __is_due and not __next.started and __stage in __cluster_stages else [] }}"
  gather_facts: false
  become: true
  vars: &next
    __next: "{{ hostvars[(groups['quorum_first'] | default(['localhost']))[0]].__rotate_next.plan | default({'stage': ''}) }}"
    __is_due: "{{ __next.stage == __stage | default(none) and (__stage == 'pause' or not ansible_check_mode) }}"
    __cluster_stages: [switch, pause, serve, distrust, verify]
    __rollout_stages: [trust, switch, serve, distrust]
    __plan: "{{ hostvars[(groups['quorum_planned'] | default(['localhost']))[0]].quorum_plan | default({}) }}"
    __is_rollout: "{{ __is_due and __stage in __rollout_stages }}"
    __apart: "{{ hostvars[(groups['quorum_first'] | default(['localhost']))[0]].__maintenance_apart | default([]) }}"
    __batches: "{{ __next.hosts | quorum.kubernetes.worker_batches(__plan, __next.one_by_one, apart=__apart) }}"
  tasks:
    - name: Update the cluster's objects and pods
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: cluster

# Stages that restart components go one etcd host and control plane at a time, then through the workers in batches.
- name: Perform the stage {{ __stage | default('') }}
  hosts: "{{ __batches | flatten if __is_rollout else __next.hosts if __is_due else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ __batches | map('length') if __is_rollout else '100%' }}"
  vars:
    <<: *next
    __maintenance_restarted: >-
      {{ ansible_play_batch | select('in', groups['quorum_restart_disturbs_pods'] | default([]))
         if __is_rollout and 'kubelet' in __next.restarts[inventory_hostname] else [] }}
  tasks:
    - name: Record what the nodes provide
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: before_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

    - name: Perform the stage on this host
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        rolespec_validate: false

    - name: Wait for their workloads
      ansible.builtin.include_role:
        name: quorum.kubernetes.maintenance
        tasks_from: after_restart
      when: __maintenance_restarted | length > 0 and not ansible_check_mode

- name: Check that all hosts have finished the stage {{ __stage | default('') }}
  hosts: >-
    {{ '~^(kube_control_plane|kube_node|etcd)$,&quorum_planned' if __is_due and __stage not in ['pause', 'cleanup'] else [] }}
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *next
  tasks:
    - name: Plan the next stage
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: plan

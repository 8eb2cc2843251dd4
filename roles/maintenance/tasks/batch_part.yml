---
- name: Batch | Stop if an earlier host of this batch failed
  ansible.builtin.fail:
    msg: "E2806 this host was not changed, because {{ __maintenance_failed | join(', ') }} failed. Fix: resolve its error, and run again"
  when: __maintenance_failed | length > 0

- name: Batch | Check the deadline
  ansible.builtin.import_tasks: deadline.yml
  vars:
    __maintenance_next: "{{ __maintenance_part[0] }}"
  when: __maintenance_part[0] not in __maintenance_resumed | default([])

- name: Batch | Run the role
  ansible.builtin.include_role:
    name: "{{ __maintenance_role }}"
  vars:
    __quorum_batch_nodes: "{{ __maintenance_part | map('extract', quorum_plan.hosts, 'node_name') }}"
    __quorum_pending_nodes: >-
      {{ ansible_play_hosts_all[ansible_play_hosts_all.index(__maintenance_part[-1]) + 1:] | map('extract', quorum_plan.hosts, 'node_name')
         if ansible_play_hosts_all | length > 1 else undef() }}

---
- name: Batch | Check the deadline
  ansible.builtin.import_tasks: deadline.yml

- name: Batch | Run the role
  ansible.builtin.include_role:
    name: "{{ rollout_role }}"
  vars:
    __quorum_batch_nodes: "{{ __rollout_active | map('extract', quorum_plan.hosts, 'node_name') }}"
    __quorum_pending_nodes: "{{ __rollout_rest | reject('in', __rollout_hosts) | map('extract', quorum_plan.hosts, 'node_name') }}"
  when: inventory_hostname in __rollout_hosts

# Ansible only ends the run if all hosts of the batch have failed.
- name: Batch | Stop if another host of this batch failed
  ansible.builtin.fail:
    msg: "E2806 the run stopped, because {{ __rollout_failed | join(', ') }} failed. Fix: resolve its error, and run again"
  when: __rollout_failed | length > 0

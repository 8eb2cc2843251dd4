---
- name: Batch | Check the deadline
  ansible.builtin.import_tasks: deadline.yml
  when: not __maintenance_is_resumed | default(false)

- name: Batch | Run the role
  ansible.builtin.include_role:
    name: "{{ __maintenance_role }}"
  vars:
    __quorum_batch_nodes: "{{ __maintenance_active | map('extract', quorum_plan.hosts, 'node_name') }}"
    __quorum_pending_nodes: "{{ __maintenance_rest | reject('in', __maintenance_part) | map('extract', quorum_plan.hosts, 'node_name') }}"
  when: inventory_hostname in __maintenance_part

# Ansible only ends the run if all hosts of the batch have failed.
- name: Batch | Stop if another host of this batch failed
  ansible.builtin.fail:
    msg: "E2806 the run stopped, because {{ __maintenance_failed | join(', ') }} failed. Fix: resolve its error, and run again"
  when: __maintenance_failed | length > 0

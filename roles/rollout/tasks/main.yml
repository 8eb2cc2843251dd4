---
- name: Stop if the maintenance window has closed
  ansible.builtin.import_tasks: deadline.yml

- name: Record what the nodes provide
  ansible.builtin.import_tasks: gate.yml
  vars: &gated
    __rollout_nodes: "{{ __rollout_gated }}"

- name: Apply the step
  ansible.builtin.include_role:
    name: "{{ rollout_role }}"
    tasks_from: "{{ rollout_tasks }}"
    rolespec_validate: false  # it would add a task for every host, and the modules validate their arguments

- name: Wait for their workloads
  ansible.builtin.import_tasks: recover.yml
  vars: *gated

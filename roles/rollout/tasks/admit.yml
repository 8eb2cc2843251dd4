# The caller sets hooks_operation and __rollout_drains.
---
- name: Admit | Run the before_drain hooks
  ansible.builtin.import_role:
    name: quorum.kubernetes.hooks
    rolespec_validate: false
  vars:
    hooks_point: before_drain

- name: Admit | Wait until the nodes may be disturbed
  ansible.builtin.import_tasks: gate.yml
  when: __rollout_needs_gate | default(true)

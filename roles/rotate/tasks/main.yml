---
- name: Perform the stage
  ansible.builtin.include_tasks: "{{ __rotate_stage if __rotate_stage in ['abandon', 'prepare', 'verify', 'cleanup'] else 'rollout' }}.yml"

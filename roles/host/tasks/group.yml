# After main.yml has staged the change. The groups have the order of the rollout.
---
- name: Group | Group the hosts by their turn in the rollout
  ansible.builtin.add_host:
    name: "{{ item[0] }}"
    groups: "quorum_rollout_{{ 'broken' if item[1] == 'broken' else quorum_plan.hosts[item[0]].rollout.tier }}"
  loop: "{{ __host_pending }}"
  changed_when: false  # a group exists in this run only

# Runs after main.yml has staged the change. Hosts are added to the groups in rollout order.
---
- name: Group | Group the hosts by rollout tier
  ansible.builtin.add_host:
    name: "{{ __host_entry[0] }}"
    # quorum_rollout_broken, quorum_rollout_server, quorum_rollout_worker
    groups: >-
      {{ ['quorum_rollout_broken'] if __host_entry[1] == 'broken'
         else ['quorum_rollout_' ~ quorum_plan.hosts[__host_entry[0]].rollout.tier]
         + (['quorum_rollout_kubelet'] if 'kubelet' in hostvars[__host_entry[0]].__host_setup.restarts | default([]) else []) }}
  loop: "{{ __host_pending }}"
  loop_control: {loop_var: __host_entry}
  changed_when: false  # in-memory groups are not a change

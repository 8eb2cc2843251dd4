# Runs after main.yml has staged the change. Hosts are added to the groups in rollout order.
---
- name: Group | Group the hosts by rollout tier
  ansible.builtin.add_host:
    name: "{{ item[0] }}"
    # quorum_rollout_broken, quorum_rollout_server, quorum_rollout_worker
    groups: >-
      {{ ['quorum_rollout_broken'] if item[1] == 'broken' else ['quorum_rollout_' ~ quorum_plan.hosts[item[0]].rollout.tier]
         + (['quorum_rollout_kubelet'] if 'kubelet' in hostvars[item[0]].__host_setup.restarts | default([]) else []) }}
  loop: "{{ __host_pending }}"
  changed_when: false  # in-memory groups are not a change

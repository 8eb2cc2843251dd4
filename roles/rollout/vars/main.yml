---
# This host's part of the step, from plan_steps.
__rollout_part: "{{ lookup('ansible.builtin.vars', '__' ~ rollout_step) if rollout_step is defined else {} }}"
__rollout_gated: >-
  {{ ansible_play_batch | zip(ansible_play_batch | map('extract', hostvars, ['__' ~ rollout_step, 'gated'])) | selectattr(1)
     | map('first') | map('extract', quorum_plan.hosts, 'node_name') }}

# A caller can override these.
__rollout_node: "{{ quorum_host.node_name }}"
__rollout_nodes: "{{ __quorum_batch_nodes }}"
__rollout_delegate: "{{ quorum_plan.first_control_plane }}"

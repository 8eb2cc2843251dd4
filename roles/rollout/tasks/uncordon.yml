---
- name: Uncordon | Uncordon the node
  quorum.kubernetes.kube_drain:
    node: "{{ __rollout_node }}"
    state: schedulable
    own_cordon_only: true
  delegate_to: "{{ __rollout_delegate }}"
  vars: {__quorum_cleanup: true}

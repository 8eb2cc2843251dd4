---
- name: Trial | Record the commit
  quorum.kubernetes.kubeadm_trial:
    state: committed
    version: "{{ __quorum_version }}"
    previous: "{{ quorum_plan.upgrade.current }}"

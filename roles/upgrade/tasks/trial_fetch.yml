---
- name: Trial | Pull the images and validate the manifests
  quorum.kubernetes.kubeadm_trial:
    state: "{{ 'absent' if quorum_plan.upgrade.action == 'rollback' else 'present' }}"
    version: "{{ __quorum_version }}"
    previous: "{{ quorum_plan.upgrade.current }}"
    prepare_only: true

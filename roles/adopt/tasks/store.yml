---
- name: Store | Replace kubeadm's ConfigMaps
  quorum.kubernetes.adoption_step:
    step: store
    documents: "{{ __adopt_plan.plan.documents }}"
    endpoint: "{{ quorum_plan.endpoint }}"
    timeout: "{{ adopt_timeout }}"
  when: inventory_hostname == quorum_plan.first_control_plane

- name: Store | Allow the other playbooks
  quorum.kubernetes.adoption_step:
    step: release
    timeout: "{{ adopt_timeout }}"

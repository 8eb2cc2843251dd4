---
- name: Corrections | Record the settings that the control planes still run with
  quorum.kubernetes.kubeadm_config:
    documents: "{{ quorum_plan.corrections.documents }}"
    part: record
  delegate_to: "{{ __upgrade_server }}"
  loop: "{{ quorum_plan.restart_order }}"
  loop_control: {loop_var: __upgrade_server}

- name: Corrections | Store the corrected settings in the cluster
  quorum.kubernetes.kubeadm_config:
    documents: "{{ quorum_plan.corrections.documents }}"
    part: cluster
  delegate_to: "{{ upgrade_speaker }}"

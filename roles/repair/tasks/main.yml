---
- name: Restore kubeadm's missing objects
  quorum.kubernetes.kubeadm_repair:
    documents: "{{ repair_documents }}"
    unmanaged_network: "{{ repair_unmanaged_network }}"
    joins: "{{ repair_joins }}"
    version: "{{ quorum_plan.repair.version | default(omit) }}"
    upgrade_addons: "{{ quorum_plan.repair.upgrade_addons | default(omit) }}"
  delegate_to: "{{ repair_control_plane }}"
  run_once: true

---
# The previous run may have stopped because the workloads of its last node did not recover.
- name: End | Wait for the workloads of earlier drains
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: recover
  when: __patch_plan.steps | default(none) == []

- name: End | Forget which hosts this run has rebooted
  quorum.kubernetes.host_patch:
    step: end

- name: End | Release the cluster lock on all control planes
  quorum.kubernetes.kube_lock:
    state: absent
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

---
- name: End | Forget which hosts this run has rebooted
  quorum.kubernetes.host_patch:
    step: end

- name: End | Release the cluster lock on all control planes
  quorum.kubernetes.kube_lock:
    state: absent
  delegate_to: "{{ quorum_plan.first_control_plane }}"
  run_once: true

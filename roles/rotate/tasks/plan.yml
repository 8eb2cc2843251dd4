---
- name: Plan | Read the progress of each host
  quorum.kubernetes.kube_rotation:
    step: inspect
  register: __rotate_host

- name: Plan | Decide the next stage
  quorum.kubernetes.kube_rotation_plan:
    names: "{{ kube_rotate or '' }}"
    confirmed: "{{ (kube_confirm_rotate or '') | string == kube_cluster_name | string }}"
    abandon: "{{ kube_rotate_abandon }}"
    jwks_pause: "{{ kube_rotate_jwks_pause }}"
  register: __rotate_next
  run_once: true

- name: Plan | Group the hosts of that stage
  ansible.builtin.import_role:
    name: quorum.kubernetes.rollout
    tasks_from: plan
  vars:
    rollout_phase: rotation

---
- name: Plan | Read the progress of each host
  quorum.kubernetes.kube_rotation:
    step: inspect
  register: __rotate_host

- name: Plan | Decide the next stage
  quorum.kubernetes.kube_rotation_plan:
    names: "{{ rotate_keys }}"
    confirmed: "{{ rotate_confirm | string == rotate_cluster_name | string }}"
    abandon: "{{ rotate_abandon }}"
    jwks_pause: "{{ rotate_jwks_pause }}"
  register: __rotate_next
  run_once: true

---
- name: Recover | Acquire the cluster lock
  ansible.builtin.import_role:
    name: quorum.kubernetes.preflight
    tasks_from: lock
    rolespec_validate: false

- name: Recover | Roll back an interrupted step
  quorum.kubernetes.adoption_step:
    step: recover
    timeout: "{{ adopt_timeout }}"

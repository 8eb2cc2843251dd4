---
# Hosts that join during a key rotation. `__rotate_step` is admit before they join, and enroll afterwards.

- name: Bring joining hosts to the stage of the key rotation
  hosts: "{{ [] if ansible_check_mode else groups['quorum_rotation_' ~ __rotate_step | default('')] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Store the keys of the rotation
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: join

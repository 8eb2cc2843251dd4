---
- name: Plan | Show the remaining stages
  ansible.builtin.debug:
    msg: "{{ __rotate_next.lines }}"
  run_once: true

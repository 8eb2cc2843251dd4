---
- name: Reachable | Connect to the host
  quorum.kubernetes.builtin_stat:
    path: /
  register: __restore_connection
  ignore_unreachable: true  # one control plane is enough

- name: Reachable | Require one control plane
  ansible.builtin.assert:
    that: ansible_play_hosts | map('extract', hostvars, '__restore_connection') | select('reachable') | list | length > 0
    fail_msg: >-
      E2650 no control plane is available. Fix:
      {{ 'resolve the error above'
         if ansible_play_hosts | map('extract', hostvars, '__restore_connection') | selectattr('cause', 'defined') | list
         else "check the controller's network, start one, or put a new host into kube_control_plane" }}
    quiet: true
  run_once: true

- name: Reachable | Continue without an unreachable host
  ansible.builtin.meta: end_host
  when: __restore_connection is unreachable

---
- name: Initialize or join the cluster
  ansible.builtin.include_tasks: "{{ control_plane_action }}.yml"

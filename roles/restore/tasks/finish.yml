# Runs as soon as an API server serves the restored data.
---
- name: Finish | Reconcile the restored Node objects with the hosts
  ansible.builtin.import_tasks: nodes.yml

- name: Finish | Allow the other playbooks again
  quorum.kubernetes.builtin_file:
    path: "{{ __restore_marker }}"
    state: absent
  when: "'control_plane' in quorum_host.roles"

---
- name: Clean | Remove the unpacked backup
  quorum.kubernetes.builtin_file:
    path: "{{ __restore_work_directory }}"
    state: absent
  vars: {__quorum_cleanup: true}

---
- name: End | Record that the restore is finished
  quorum.kubernetes.builtin_file:
    path: "{{ __restore_marker }}"
    state: absent

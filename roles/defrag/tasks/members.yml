---
- name: Members | Compact etcd
  quorum.kubernetes.etcd_defrag:
    step: compact
    force: "{{ defrag_force }}"
    quota_bytes: "{{ defrag_quota_bytes }}"
    timeout: "{{ defrag_timeout }}"
  register: __defrag_compaction

- name: Members | Defragment one member at a time, the leader last
  ansible.builtin.include_tasks: member.yml
  loop: "{{ __defrag_compaction.fragmented }}"
  loop_control:
    loop_var: __defrag_member
    label: "{{ __defrag_member.name }}"

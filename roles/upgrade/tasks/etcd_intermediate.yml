---
- name: Intermediate | Upgrade the member to the patch release that etcd requires first
  ansible.builtin.import_tasks: etcd_member.yml
  vars:
    __upgrade_etcd_intermediate: true
  when: __upgrade_has_intermediate

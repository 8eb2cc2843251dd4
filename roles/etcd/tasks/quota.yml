# For the defrag role, which sets __etcd_quota_bytes. Other changed settings wait until etcd accepts writes again.
---
- name: Quota | Set the storage quota
  quorum.kubernetes.builtin_lineinfile:
    path: /etc/etcd/etcd.env
    regexp: ^ETCD_QUOTA_BACKEND_BYTES=
    line: ETCD_QUOTA_BACKEND_BYTES="{{ __etcd_quota_bytes }}"

- name: Quota | Restart the member
  ansible.builtin.import_tasks: restart.yml
  vars:
    __etcd_is_full: true

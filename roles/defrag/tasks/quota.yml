---
- name: Quota | Restart the stacked member {{ __defrag_name }}
  quorum.kubernetes.kubeadm_etcd_quota:
    quota_bytes: "{{ defrag_quota_bytes }}"
    timeout: "{{ defrag_timeout }}"
  delegate_to: "{{ __defrag_hosts[__defrag_name] }}"
  when: defrag_stacked | bool

- name: Quota | Restart the external member
  ansible.builtin.import_role:
    name: quorum.kubernetes.etcd
    tasks_from: quota
  vars:
    etcd_name: "{{ __defrag_name }}"
    etcd_timeout: "{{ defrag_timeout }}"
    __etcd_quota_bytes: "{{ defrag_quota_bytes }}"
  delegate_to: "{{ __defrag_hosts[__defrag_name] }}"
  when: not defrag_stacked | bool

---
- name: Reset | Remove etcd from the host
  quorum.kubernetes.etcd_reset:
    leave_cluster: "{{ etcd_leave_cluster }}"
    quorum_lost: "{{ __etcd_quorum_lost | default(false) }}"
    data_directory: "{{ __etcd_data_directory if etcd_is_member | bool else '' }}"
    bin_directory: "{{ '/usr/local/bin' if etcd_is_member | bool else '' }}"

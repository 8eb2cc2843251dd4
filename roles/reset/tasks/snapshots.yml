---
- name: Snapshots | Find the cluster's etcd snapshots
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ inventory_hostname }}"
    cluster: "{{ reset_cluster_name }}"
    directory: "{{ reset_snapshot_directory }}"
  register: __reset_found
  when: __reset_deletes_snapshots

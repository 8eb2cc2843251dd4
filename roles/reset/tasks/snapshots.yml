---
- name: Snapshots | Find the cluster's etcd snapshots
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ inventory_hostname }}"
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ kube_backup_directory }}"
  register: __reset_found
  when: __reset_deletes_snapshots

# The directory may be shared. Without an etcd CA, they could be another cluster's. With --limit, the other members stay.
- name: Snapshots | Select those to delete
  ansible.builtin.set_fact:
    __reset_selected: "{{ __reset_found.snapshots | selectattr('name', 'search', __own) if __reset_found.etcd_cas else [] }}"
  vars:
    __names: "{{ [inventory_hostname, __reset_node_name | default(inventory_hostname)] | map('regex_escape') | join('|') }}"
    __own: "{{ 'Z-(' ~ __names ~ ')[.]snapshot' if ansible_limit is defined else '' }}"
  when: __reset_found.snapshots is defined

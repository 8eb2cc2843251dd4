---
- name: Snapshots | Find the snapshots and keys on the hosts
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ inventory_hostname }}"
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ kube_backup_directory }}"
    versions: "{{ 'list' in ansible_run_tags }}"
  register: __restore_on_host

- name: Snapshots | Show the snapshots
  ansible.builtin.debug:
    msg: "{{ [__restore_heading] + (__restore_selected | map(attribute='location') | list or ['none']) }}"
  vars:
    __restore_heading: >-
      {{ 'Selected snapshot' if kube_restore_snapshot else 'Snapshots' }} of the cluster {{ kube_cluster_name }} on its hosts:
  run_once: true
  when: __restore_is_on_hosts or kube_restore_snapshot is falsy

---
- name: Snapshots | Find the snapshots and keys on the hosts
  quorum.kubernetes.etcd_snapshot_info:
    host: "{{ inventory_hostname }}"
    cluster: "{{ restore_cluster }}"
    directory: "{{ restore_directory }}"
  register: __restore_on_host

- name: Snapshots | Show the snapshots
  ansible.builtin.debug:
    msg: "{{ [__restore_heading] + (__restore_selected | map(attribute='location') | list or ['none']) }}"
  vars:
    __restore_heading: "{{ 'Selected snapshot' if restore_snapshot else 'Snapshots' }} of the cluster {{ restore_cluster }} on its hosts:"
  run_once: true
  when: __restore_is_on_hosts or restore_snapshot | length == 0

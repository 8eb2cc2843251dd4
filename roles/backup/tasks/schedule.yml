---
- name: Schedule | Install etcdutl, which verifies snapshots
  quorum.kubernetes.etcd_release:
    version: "{{ backup_etcd_version }}"
    url: "{{ backup_etcd_archive_url }}"
    checksum: "{{ backup_etcd_archive_checksum }}"
    programs: [etcdutl]
    proxy: "{{ quorum_proxy }}"
  when: backup_schedule | length > 0

- name: Schedule | Install or remove the etcd snapshot timer
  quorum.kubernetes.etcd_snapshot_timer:
    state: "{{ 'present' if backup_schedule | length > 0 else 'absent' }}"
    schedule: "{{ backup_schedule }}"
    directory: "{{ backup_directory }}"
    service: "{{ lookup('ansible.builtin.template', 'quorum-etcd-snapshot.service.j2') }}"
    timer: "{{ lookup('ansible.builtin.template', 'quorum-etcd-snapshot.timer.j2') }}"

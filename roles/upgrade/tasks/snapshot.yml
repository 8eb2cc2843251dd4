---
- name: Snapshot | Install etcdutl, which verifies the snapshot
  quorum.kubernetes.etcd_release:
    version: "{{ upgrade_etcd_version }}"
    url: "{{ upgrade_etcd_archive_url }}"
    checksum: "{{ upgrade_etcd_archive_checksum }}"
    programs: [etcdutl]
    proxy: "{{ quorum_proxy }}"
  when: upgrade_snapshot | bool

- name: Snapshot | Take an etcd snapshot and verify it with a test restore
  quorum.kubernetes.etcd_snapshot:
    cluster: "{{ upgrade_cluster }}"
    directory: "{{ upgrade_snapshot_directory }}"
    keep: "{{ upgrade_snapshot_keep }}"
    api_server_manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  when: upgrade_snapshot | bool

---
- name: Snapshot | Install etcdutl, which verifies the snapshot
  quorum.kubernetes.etcd_release:
    version: "{{ __quorum_etcd_version }}"
    url: "{{ kube_etcd_archive_url }}"
    checksum: "{{ kube_etcd_archive_checksum or '' }}"
    programs: [etcdutl]
    proxy: "{{ quorum_proxy }}"
  when: kube_upgrade_snapshot | bool

- name: Snapshot | Take an etcd snapshot and verify it with a test restore
  quorum.kubernetes.etcd_snapshot:
    cluster: "{{ kube_cluster_name }}"
    directory: "{{ upgrade_snapshot_directory }}"
    keep: "{{ kube_etcd_snapshot_keep }}"
    api_server_manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  when: kube_upgrade_snapshot | bool

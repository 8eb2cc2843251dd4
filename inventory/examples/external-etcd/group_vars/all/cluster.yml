---
kube_version: 1.37.3
kube_api_vip: 192.0.2.10

# Mount a dedicated disk here before the first run.
kube_etcd_data_directory: /var/lib/etcd
kube_etcd_quota_mib: 4096
# Every etcd host saves a snapshot every four hours.
kube_etcd_snapshot_schedule: "*-*-* 00/4:00"

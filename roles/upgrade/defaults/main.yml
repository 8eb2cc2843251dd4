---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
upgrade_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
# The control plane to which API calls are delegated.
upgrade_speaker: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
upgrade_hosts: {}
upgrade_images: "{{ quorum_host.images | default([]) }}"
upgrade_sandbox_image: "{{ quorum_plan.versions.sandbox_image | default('') }}"
upgrade_load_balancers: "{{ quorum_plan.load_balancer.drained_on | default([]) }}"
upgrade_local_etcd: "{{ not quorum_plan.etcd.external | default(false) }}"
upgrade_cluster: "{{ kube_cluster_name }}"
upgrade_version: "{{ quorum_plan.versions.kubernetes | default(kube_version) }}"
upgrade_os: "{{ quorum_host.os | default({}) }}"
upgrade_batch: "{{ kube_upgrade_batch }}"
upgrade_drain_policy: "{{ kube_drain_policy }}"
upgrade_drain_timeout: "{{ kube_drain_timeout }}"
upgrade_empty_dir: "{{ kube_drain_empty_dir }}"
upgrade_unmanaged: "{{ kube_drain_unmanaged }}"
upgrade_allow_downtime: "{{ quorum_settings.kube_allow_workload_downtime }}"
upgrade_ignore_preflight_errors: "{{ kube_ignore_preflight_errors }}"
upgrade_timeouts: "{{ kube_timeouts }}"
upgrade_timeout: 1800
# Seconds to wait for each health check.
upgrade_gate_timeout: 300
upgrade_snapshot: "{{ kube_upgrade_snapshot }}"
upgrade_snapshot_directory: "{{ kube_backup_directory }}/upgrades"
upgrade_snapshot_keep: "{{ kube_etcd_snapshot_keep }}"
upgrade_etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
upgrade_etcd_archive_url: "{{ kube_etcd_archive_url }}"
upgrade_etcd_archive_checksum: "{{ kube_etcd_archive_checksum | default('', true) }}"

---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
etcd_is_member: "{{ 'etcd' in quorum_host.roles | default(['etcd']) }}"
etcd_start: true
etcd_leave_cluster: true
etcd_name: "{{ inventory_hostname }}"
etcd_members: "{{ quorum_plan.etcd.members | default([]) }}"
etcd_hosts: "{{ quorum_plan.etcd.members | default([]) | map(attribute='host') }}"
# Whether a Kubernetes cluster already uses this etcd.
etcd_in_use: "{{ quorum_plan.initialized | default(false) }}"
etcd_token: "{{ kube_cluster_name }}"
etcd_version: "{{ quorum_plan.etcd.version | default(kube_etcd_version) | default('', true) }}"
etcd_archive_url: "{{ kube_etcd_archive_url }}"
etcd_archive_checksum: "{{ kube_etcd_archive_checksum | default('', true) }}"
etcd_data_directory: "{{ quorum_host.etcd_directory | default(kube_etcd_data_directory, true) }}"
etcd_quota_mib: "{{ kube_etcd_quota_mib }}"
etcd_compaction_retention: "{{ kube_etcd_compaction_retention }}"
etcd_config: "{{ kube_etcd_config }}"
etcd_expose_metrics: "{{ quorum_plan.etcd.expose_metrics | default(quorum_settings.kube_metrics) }}"
etcd_certificate_authority: "{{ quorum_settings.kube_certificate_authorities['etcd-ca'] | default({}) }}"
etcd_certificate_days: 365
etcd_renew_days: 90
# If set, the role fails when etcd stores Kubernetes nodes other than these.
etcd_only_nodes: []
etcd_timeout: 180

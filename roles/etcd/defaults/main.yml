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
etcd_version: "{{ __quorum_etcd_version }}"
etcd_certificate_authority: "{{ kube_certificate_authorities['etcd-ca'] | default({}) }}"
etcd_certificate_days: 365
etcd_renew_days: 90
# If set, the role fails when etcd stores Kubernetes nodes other than these.
etcd_only_nodes: []
etcd_timeout: 180

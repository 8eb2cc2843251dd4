---
# quorum_plan and quorum_host come from the preflight role, which plans the run (see the cluster_plan module).
upgrade_node_name: "{{ quorum_host.node_name | default(inventory_hostname) }}"
# The control plane to which API calls are delegated.
upgrade_speaker: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
upgrade_images: "{{ quorum_host.images | default([]) }}"
upgrade_sandbox_image: "{{ quorum_plan.versions.sandbox_image | default('') }}"
upgrade_load_balancers: "{{ quorum_plan.load_balancer.drained_on | default([]) }}"
upgrade_local_etcd: "{{ not quorum_plan.etcd.external | default(false) }}"
upgrade_os: "{{ quorum_host.os | default({}) }}"
upgrade_timeout: 1800
# Seconds to wait for each health check.
upgrade_gate_timeout: 300
upgrade_snapshot_directory: "{{ kube_backup_directory }}/upgrades"

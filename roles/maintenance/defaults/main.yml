---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
maintenance_node_name: "{{ quorum_host.node_name | default(kube_node_name) | default(inventory_hostname, true) }}"
# The control plane to which API calls are delegated.
maintenance_speaker: "{{ quorum_plan.first_control_plane | default(inventory_hostname) }}"
maintenance_hosts: "{{ kube_maintenance_hosts | default('', true) }}"
maintenance_powered_off: "{{ quorum_settings.kube_confirm_powered_off }}"
maintenance_nodes: []
maintenance_control_planes: []
maintenance_local_etcd: "{{ not quorum_plan.etcd.external | default(false) }}"
maintenance_empty_dir: "{{ kube_drain_empty_dir }}"
maintenance_unmanaged: "{{ kube_drain_unmanaged }}"
maintenance_allow_downtime: "{{ quorum_settings.kube_allow_workload_downtime }}"
maintenance_timeout: "{{ kube_drain_timeout }}"

---
preflight_purpose: build
preflight_node_name: "{{ kube_node_name | default(inventory_hostname, true) }}"
preflight_api_port: "{{ kube_api_port }}"
preflight_endpoint: "{{ kube_api_endpoint | default('', true) }}"
preflight_resolver_file: "{{ kube_kubelet_config.resolvConf | default('', true) }}"
preflight_control_planes: []
preflight_paths: [/var/lib/etcd, /var/lib/containerd, /var/lib/kubelet]
preflight_snapshot_paths: "{{ [kube_backup_directory] if kube_etcd_snapshot_schedule else [] }}"

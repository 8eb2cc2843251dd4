---
reset_confirm: "{{ kube_confirm_reset | default('', true) }}"
reset_node: true
reset_leave_cluster: true
reset_load_balancer: true
reset_packages: "{{ kube_reset_packages }}"
reset_keep_snapshots: "{{ kube_reset_keep_snapshots }}"
reset_etcd: false
reset_etcd_member: false
reset_kubeconfig: "{{ not reset_leave_cluster | bool }}"
reset_timeout: 300

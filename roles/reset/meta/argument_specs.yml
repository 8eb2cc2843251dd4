---
argument_specs:
  main:
    short_description: Remove Kubernetes from a host
    options:
      reset_confirm:
        type: str
        description: The cluster name again, as confirmation. If it is empty, the role prompts for it.
      reset_node:
        type: bool
        default: true
        description: Whether the host is a Kubernetes node, including one whose join did not finish.
      reset_leave_cluster:
        type: bool
        default: true
        description: Whether the rest of the cluster keeps running. If true, the role refuses to reset a voting etcd member.
      reset_load_balancer:
        type: bool
        default: true
        description: Whether to stop the cluster's haproxy and keepalived on this host and remove their configuration.
      reset_packages:
        type: bool
        description: Whether to remove the Kubernetes packages too. The role fails if other packages depend on them.
      reset_keep_snapshots:
        type: bool
        description: Whether the cluster's etcd snapshots, which are not encrypted, stay on the host. Backups always stay.
      reset_etcd:
        type: bool
        default: false
        description: Whether the host has external etcd certificates or runs an external etcd member.
      reset_etcd_member:
        type: bool
        default: false
        description: Whether an external etcd member runs on the host. Its data is lost.
      reset_kubeconfig:
        type: bool
        description: Whether the administrator's kubeconfig on the controller is removed.
      reset_timeout:
        type: int
        default: 300
        description: Timeout for kubeadm on each host, in seconds.

---
argument_specs:
  main:
    short_description: Issue, list or revoke personal kubeconfigs (internal)
    options:
      kubeconfig_control_planes:
        type: list
        elements: str
        description: Control planes to try, in this order.
      kubeconfig_admin_conf:
        type: str
        default: /etc/kubernetes/admin.conf
        description: The admin kubeconfig on the control planes.
      kubeconfig_cluster_name:
        type: str
        description: Cluster name, used in the context and the file name.
      kubeconfig_user_endpoint:
        type: str
        description: The C(host:port) in personal kubeconfigs. If empty, it is the cluster's API endpoint.
      kubeconfig_user_name:
        type: str
        description: The person's name.
      kubeconfig_user_role:
        type: str
        description: The ClusterRole to grant. If empty, nothing is issued.
      kubeconfig_user_namespace:
        type: str
        description: The namespace in which the role applies. If empty, it applies cluster-wide.
      kubeconfig_user_lifetime:
        type: str
        description: Validity of the certificate.
      kubeconfig_user_revoke:
        type: bool
        description: Revoke the user's kubeconfig.
      kubeconfig_user_directory:
        type: str
        description: Directory on the controller for personal kubeconfigs.

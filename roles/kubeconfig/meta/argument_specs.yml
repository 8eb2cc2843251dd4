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
      kubeconfig_user_directory:
        type: str
        description: Directory on the controller for personal kubeconfigs.

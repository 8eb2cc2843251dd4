---
argument_specs:
  main:
    short_description: Do the work of the roles kube_packages, node, container_runtime and load_balancer in one call
    options:
      host_is_node:
        type: bool
        default: true
        description: Whether the roles node and container_runtime are for this host.
      host_has_load_balancer:
        type: bool
        default: false
        description: Whether the role load_balancer is for this host.

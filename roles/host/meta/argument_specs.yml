---
argument_specs:
  main:
    short_description: Apply the roles kube_packages, node, container_runtime and load_balancer in one call (internal)
    options:
      host_is_node:
        type: bool
        default: true
        description: Whether the roles node and container_runtime apply to this host.
      host_has_load_balancer:
        type: bool
        default: false
        description: Whether the role load_balancer applies to this host.
      host_rollout:
        type: str
        choices: [none, stage, apply]
        default: none
        description: >-
          How a change is rolled out. C(stage) validates the change without applying it. C(apply) applies the change, verifies
          the host and rolls back on failure. The playbooks set this variable.
      host_rollout_timeout:
        type: int
        default: 15
        description: Seconds to wait for each health probe after a change. If a probe still fails, the change is rolled back.

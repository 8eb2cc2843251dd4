---
argument_specs:
  main:
    short_description: Apply the roles kube_packages, node, container_runtime and load_balancer in one call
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
          The step of a rollout. C(stage) only validates a change, C(apply) verifies it and rolls it back on failure.
          The playbooks set it.
      host_rollout_timeout:
        type: int
        default: 15
        description: Seconds for each probe to pass again after a change, before the host is rolled back.

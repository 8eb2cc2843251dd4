---
argument_specs:
  main:
    short_description: Run the user's task files for one hook point (internal)
    options: &options
      hooks_point:
        type: str
        choices: [before_drain, after_drain, before_uncordon, after_join]
        default: after_join
        description: The hook point to run.
      hooks_operation:
        type: str
        default: cluster
        description: Name of the running playbook, for use in hooks.
      hooks_node_name:
        type: str
        description: Kubernetes node name, for use in hooks.
      hooks_control_plane:
        type: str
        description: A control plane to which hooks can delegate kubectl.
  before_join:
    short_description: Record that the hooks after a join are pending (internal)
    options: *options
  after_join:
    short_description: Run the pending hooks after a join (internal)
    options: *options

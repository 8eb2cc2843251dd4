---
argument_specs:
  main:
    short_description: Report the problems of a cluster and their root causes (internal)
    options:
      check_control_planes:
        type: list
        elements: str
        default: []
        description: All control planes. The first one in the play runs the cluster-wide queries.

---
argument_specs:
  main:
    short_description: Build an air-gap bundle without connecting to any host (internal)
    options:
      bundle_repositories:
        type: list
        elements: dict
        default: []
        description: >-
          Repositories to use instead of Debian's or Ubuntu's public ones, as in the option C(repositories) of the
          module C(cluster_bundle).

---
argument_specs:
  main:
    short_description: Compact and defragment etcd, and clear its NOSPACE alarm (internal)
    options:
      defrag_force:
        type: bool
        default: false
        description: Whether to defragment members that have little unused space too.
      defrag_stacked:
        type: bool
        description: Whether etcd runs on the control planes.
      defrag_quota_bytes:
        type: int
        description: The quota to which a full etcd is raised. With 0, no member is restarted.
      defrag_load_balancers:
        type: list
        elements: str
        description: The haproxy hosts from which an API server is drained while its member is defragmented.
      defrag_disconnect_mib:
        type: int
        default: 100
        description: >-
          If a member has at least this much data, the load balancers also close the open connections to its API server, so
          that clients reconnect to another one instead of waiting.
      defrag_timeout:
        type: int
        default: 300
        description: Seconds to wait for etcd members and API servers to be healthy.

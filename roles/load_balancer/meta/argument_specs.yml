---
argument_specs:
  main:
    short_description: Load-balance the API servers with haproxy, and with keepalived for a virtual IP
    options:
      load_balancer_backends:
        type: list
        elements: dict
        default: []
        description: All API servers of the cluster as C(name), C(address) and C(port), including those that have not joined yet.
      load_balancer_bind_addresses:
        type: list
        elements: str
        default: []
        description: >-
          Addresses on which haproxy listens. If empty, it listens on all IPv4 addresses, and also on all IPv6 addresses
          if an API server has an IPv6 address.
      load_balancer_os_family:
        type: str
        choices: [debian, redhat]
        default: debian
        description: Family of the host's operating system. The playbooks set this variable.
      load_balancer_port:
        type: int
        description: Port on which haproxy listens.
      load_balancer_localhost_port:
        type: int
        description: Additional port for the API on 127.0.0.1, or 0.
      load_balancer_stats_port:
        type: int
        default: 8404
        description: Port of haproxy's statistics listener on 127.0.0.1, which keepalived uses for health checks. 0 disables the listener.
      load_balancer_vip:
        type: str
        default: ""
        description: Virtual IP that keepalived moves between this host and its peers. If empty, keepalived is not configured.
      load_balancer_vip_prefix:
        type: int
        default: 32
        description: Prefix length of the virtual IP.
      load_balancer_vip_interface:
        type: str
        default: ""
        description: Interface of the virtual IP.
      load_balancer_priority:
        type: int
        default: 100
        description: VRRP priority of this host, from 1 to 254.
      load_balancer_address:
        type: str
        default: ""
        description: Source address of this host's VRRP packets.
      load_balancer_peers:
        type: list
        elements: str
        default: []
        description: Addresses of the other load balancer hosts.
      load_balancer_before:
        type: dict
        default: {}
        description: >-
          The previous listeners to keep while the endpoint moves: C(binds) for haproxy, such as C(*:6443), and C(addresses)
          for keepalived, such as C(10.0.0.10/24 dev eth0).
      load_balancer_unneeded:
        type: list
        elements: str
        choices: [haproxy, keepalived]
        default: []
        description: Services that this host no longer needs. C(tasks_from=absent) stops them.
  absent:
    short_description: Stop haproxy or keepalived on a host that no longer needs it (internal)
  balance:
    short_description: Re-enable all drained API servers in haproxy (internal)

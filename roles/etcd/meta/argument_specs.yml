---
argument_specs:
  main:
    short_description: Run an external etcd member on this host, or issue an etcd client certificate for it
    options:
      etcd_is_member:
        type: bool
        default: true
        description: Whether an etcd member runs on this host. Otherwise the host only gets the API server's client certificate.
      etcd_start:
        type: bool
        default: true
        description: Whether the member is started. A restore sets this to false, because it restores the data first.
      etcd_leave_cluster:
        type: bool
        default: true
        description: Whether the other members keep running after C(reset). If true, this member must already be removed from etcd.
      etcd_name:
        type: str
        description: Name of the member.
      etcd_members:
        type: list
        elements: dict
        default: []
        description: All members, each with C(name), C(address), C(peer_url) and C(client_url).
      etcd_hosts:
        type: list
        elements: str
        default: []
        description: Inventory names of the members' hosts. The first one creates the CA.
      etcd_in_use:
        type: bool
        default: false
        description: Whether a Kubernetes cluster already uses this etcd. If true, the role never bootstraps an empty etcd cluster.
      etcd_token:
        type: str
        description: etcd's C(initial-cluster-token).
      etcd_version:
        type: str
        description: The etcd version, as C(MAJOR.MINOR.PATCH).
      etcd_certificate_authority:
        type: dict
        no_log: true
        description: The C(certificate) and C(key) of a CA that a new etcd cluster uses instead of a generated one.
      etcd_certificate_days:
        type: int
        default: 365
        description: Validity of new certificates in days.
      etcd_renew_days:
        type: int
        default: 90
        description: Renew certificates that expire within this many days.
      etcd_only_nodes:
        type: list
        elements: str
        default: []
        description: The role fails if etcd already stores Kubernetes nodes other than these. If empty, this check is skipped.
      etcd_timeout:
        type: int
        default: 180
        description: Seconds to wait until the members are ready.

---
security_fixes:
  - Nodes with a public address drop packets to the tunnel port of flannel, Calico or Cilium that do not come from a node.
    The next run of ``cluster.yml`` adds the filter, and ``kube_firewall=none`` removes it. The warning W0218 is gone.
breaking_changes:
  - If pod traffic uses public addresses, add nodes without ``--limit``, and run ``cluster.yml`` after the first node that
    joins manually. Otherwise, set ``kube_firewall=none``.
bugfixes:
  - The firewall rules and checks follow ``tunnelPort`` and ``tunnelProtocol`` in ``kube_cilium_values``.

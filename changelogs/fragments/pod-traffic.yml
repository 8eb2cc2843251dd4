---
minor_changes:
  - Network - ``cluster.yml`` ends only after TCP and UDP have reached the pod CIDR of each node (E2769).
  - Network - ``kube_network_port`` sets the tunnel port of flannel, Calico or Cilium, and the firewall rules follow it.
    The next run of ``cluster.yml`` restarts flannel's pods once.
  - Install - preflight checks name the swap and conntrack settings that an LXC container needs, and a CPU that is too old for Calico.
bugfixes:
  - Check - a tunnel that passes only ping, or is missing on all nodes, is no longer reported as a fault of CoreDNS.
  - Inventory - blank answers, multiple choices of hosts and versions with a final newline from AWX surveys are accepted.
  - Inventory - a value above 4 MiB, a file above 32 MiB and more than 100 levels of nesting are refused with that cause.

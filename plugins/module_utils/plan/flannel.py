# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The interface that flannel uses between nodes."""

from __future__ import annotations

from collections.abc import Mapping

from ..facts.model import Flannel, HostFacts
from ..inventory.model import Inventory

NODE_IP = "$(NODE_IP)"
"""Selects the interface with the node IP. The network role sets this variable in each flannel pod."""


def installed(first: HostFacts | None) -> Flannel | None:
    """The installed flannel, if any. `first` is the first control plane."""
    return (first.cluster.flannel or None) if first and first.cluster else None


def interface(inventory: Inventory, addresses: Mapping[str, str], first: HostFacts | None) -> str:
    """The value of flannel's --iface, "" for the interface with the default route.

    The default route may go through a NAT that gives all hosts the same address. But a running flannel that uses the
    default route keeps it unless nodes share an address, because a new argument would restart all its pods.
    `addresses` are the hosts' first node IPs, `first` is the first control plane.
    """
    configured = inventory.text("kube_flannel_interface")
    # With dual stack, flannel looks up an interface by its IPv4 address alone.
    by_ipv6 = len(inventory.pod_networks()) > 1 and any(":" in addresses[host] for host in inventory.nodes)
    if configured or by_ipv6:
        return configured
    running = installed(first)
    public_ips = [node["flannel_ip"] for node in (first.cluster_nodes if first else ()) if node["flannel_ip"]]
    uses_default_route = running is not None and not any(flag.startswith("--iface") for flag in running.arguments)
    return "" if uses_default_route and len(public_ips) == len(set(public_ips)) else NODE_IP

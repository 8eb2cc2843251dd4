# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""flannel's settings that depend on the running cluster."""

from collections.abc import Mapping

from ...module_utils._facts.model import Flannel, HostFacts
from ...module_utils._facts.records import NOT_REPORTED, Unknown
from .._inventory.model import Inventory

POLICIES, POLICIES_IMAGE = "kube_network_policies", "kube_network_policies_image"
NODE_IP = "$(NODE_IP)"
"""Selects the interface with the node IP. The network role sets this variable in each flannel pod."""


def installed(first_cp: HostFacts | None) -> Flannel | None:
    """The flannel installation that a control plane reports, if any."""
    return (first_cp.cluster.flannel or None) if first_cp and first_cp.cluster else None


def legacy_mtu(first_cp: HostFacts | None) -> int | None:
    """Backend.MTU of a flannel without the annotation pod-mtu. 0 for none, and None if it is unknown."""
    found = first_cp.cluster.flannel if first_cp and first_cp.cluster else NOT_REPORTED
    return None if isinstance(found, Unknown) else (found or Flannel()).legacy_mtu


def policy_rollouts(inventory: Inventory, first_cp: HostFacts | None) -> list[bool]:
    """Whether each rollout of flannel enforces NetworkPolicies. None is planned if a restore decides it.

    A rollback must return to pods that remove the enforcer's rules, so a flannel without them gets those first.
    """
    if POLICIES in inventory.kept and legacy_mtu(first_cp) is None:
        return []
    running, desired = installed(first_cp), inventory.flag(POLICIES)
    return [False, True] if desired and running and running.policies is None else [desired]


def interface(inventory: Inventory, addresses: Mapping[str, str], first_cp: HostFacts | None) -> str:
    """The value of flannel's --iface, "" for the interface with the default route.

    New clusters use the node IP, because the default route's interface may have the same address on all hosts (NAT).
    An installed flannel without --iface is left unchanged to avoid restarting its pods, unless nodes share an address.
    `addresses` are the hosts' primary node IPs.
    """
    configured = inventory.text("kube_flannel_interface")
    # With dual stack, --iface accepts only an IPv4 address, so an IPv6 node IP cannot be used.
    has_ipv6_primary = len(inventory.pod_networks()) > 1 and any(":" in addresses[host] for host in inventory.nodes)
    if configured or has_ipv6_primary:
        return configured
    running = installed(first_cp)
    public_ips = [node["flannel_ip"] for node in (first_cp.cluster_nodes if first_cp else ()) if node["flannel_ip"]]
    uses_default_route = running is not None and not any(flag.startswith("--iface") for flag in running.arguments)
    return "" if uses_default_route and len(public_ips) == len(set(public_ips)) else NODE_IP

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""haproxy and keepalived: which hosts run them, and with which settings."""

from __future__ import annotations

from collections.abc import Mapping

from ...module_utils._core.addresses import join_host_port
from ...module_utils._distro.kubespray import NGINX_PROXY
from ...module_utils._facts.model import ExistingSetup, HaproxySection, HostFacts
from .._inventory.model import Inventory, in_subnet, parse_address
from . import endpoint
from .model import Backend, Listeners, LoadBalancer, VipHost

_HIGHEST_PRIORITY = 254  # the higher its VRRP priority, the sooner a backup takes over
# The configuration sections that this collection manages.
_MANAGED_SECTIONS = (
    "frontend kube_api_clients",
    "frontend kube_api",
    "backend kube_api",
    "frontend local",
    "vrrp_instance kube_api",
)


def hosts(inventory: Inventory, kind: str) -> list[str]:
    """Hosts with haproxy: the load balancers, or all nodes with a node-local endpoint."""
    return list(inventory.nodes if kind == endpoint.LOCAL else inventory.load_balancers)


def localhost_port(inventory: Inventory, host: str, facts: HostFacts | None) -> int:
    """haproxy's additional port on a worker, or 0. An API server or kubespray's proxy may listen there already."""
    is_taken = inventory.is_control_plane(host) or (facts is not None and NGINX_PROXY in facts.unknown_manifests)
    is_needed = inventory.flag("kube_api_on_localhost") and not is_taken
    return inventory.number("kube_api_port") if is_needed else 0


def listeners(host_facts: HostFacts | None) -> Listeners:
    """The ports and virtual IPs on which a host currently serves the API."""
    current = host_facts.load_balancer if host_facts else None
    return {"binds": current["binds"] if current else [], "addresses": current["addresses"] if current else []}


def unmanaged_sections(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> dict[str, list[str]]:
    """The haproxy and keepalived sections on this host that serve something other than the Kubernetes API."""
    if host not in facts or host not in hosts(inventory, endpoint.kind_of(inventory)):
        return {}
    servers = _api_servers(inventory, facts)
    setup = facts[host].existing_setup or ExistingSetup()

    def is_for_api(name: str) -> bool:
        section = setup.haproxy.get(name, HaproxySection())
        if name in _MANAGED_SECTIONS or not (section.servers or section.uses):
            return name in _MANAGED_SECTIONS or section.stats
        return servers.issuperset(section.servers) and all(is_for_api(f"backend {backend}") for backend in section.uses)

    sections = {"haproxy": [name for name in setup.haproxy if not is_for_api(name)]}
    vip = inventory.text("kube_api_vip")
    if vip and host in inventory.load_balancers:
        instances = [
            name
            for name, addresses in setup.keepalived.items()
            if name not in _MANAGED_SECTIONS and list(addresses) != [vip]
        ]
        sections["keepalived"] = instances
    return {program: names for program, names in sections.items() if names}


def _api_servers(inventory: Inventory, facts: Mapping[str, HostFacts]) -> set[str]:
    """Every host:port by which haproxy's configuration may refer to an API server."""
    names = set()
    for host in inventory.control_planes:
        names |= {host, inventory.node_name(host), inventory.plain_text(host, "ansible_host")}
        names |= {one.address for one in facts[host].addresses or ()} if host in facts else set()
    return {join_host_port(name, inventory.number("kube_api_port")) for name in names}


def settings(
    inventory: Inventory,
    facts: Mapping[str, HostFacts],
    addresses: Mapping[str, str],
    previous_listeners: dict[str, Listeners],
    unneeded_services: dict[str, list[str]],
) -> LoadBalancer:
    """The haproxy and keepalived settings.

    The last two arguments describe a previous API endpoint: the listeners to keep, and the services to stop.
    """
    kind, vip = endpoint.kind_of(inventory), inventory.text("kube_api_vip")
    return {
        "hosts": hosts(inventory, kind),
        "backends": _backends(inventory, facts, addresses),
        "bind_address": "127.0.0.1" if kind == endpoint.LOCAL else "",
        "bind_port": endpoint.haproxy_port(inventory, kind),
        "vip": vip,
        "vip_router_id": inventory.number("kube_api_vip_router_id"),
        "vip_hosts": _vip_hosts(inventory, facts, addresses) if vip else {},
        "before": previous_listeners,
        "unneeded": unneeded_services,
    }


def _backends(inventory: Inventory, facts: Mapping[str, HostFacts], addresses: Mapping[str, str]) -> list[Backend]:
    """The API servers, except uninspected ones without a Node: after a restore, they could return with the old data."""
    registered = {node["name"] for one in facts.values() for node in one.cluster_nodes}
    known = registered | {inventory.node_name(host) for host in facts}
    return [one for one in endpoint.backends(inventory, addresses) if one["name"] in known or not registered]


def _vip_hosts(
    inventory: Inventory, facts: Mapping[str, HostFacts], addresses: Mapping[str, str]
) -> dict[str, VipHost]:
    """The keepalived settings of each load balancer. The first in the group has the highest priority."""
    result: dict[str, VipHost] = {}
    vrrp_addresses = {
        host: vrrp_address(inventory, host, addresses.get(host, ""), facts.get(host)) or addresses.get(host, "")
        for host in inventory.load_balancers
    }
    for index, host in enumerate(inventory.load_balancers):
        interface, prefix = vip_interface(inventory, host, addresses.get(host, ""), facts.get(host))
        result[host] = {
            "vip_interface": interface,
            "vip_prefix": prefix,
            "priority": _HIGHEST_PRIORITY - index,
            "address": vrrp_addresses[host],
            "peers": [vrrp_addresses[peer] for peer in inventory.load_balancers if peer != host],
        }
    return result


def vrrp_address(inventory: Inventory, host: str, node_ip: str, facts: HostFacts | None) -> str:
    """The source address for VRRP packets, in the IP family of the virtual IP; "" if the host has none.

    In order of preference: the node IP, another declared address, an address on the virtual IP's interface.
    """
    vip = parse_address(inventory.text("kube_api_vip"))
    interface, _prefix = vip_interface(inventory, host, node_ip, facts)
    on_interface = [one for one in (facts and facts.addresses) or () if one.interface == interface]
    vips = [line.partition("/")[0] for line in listeners(facts)["addresses"]]
    extra = [one.address for one in on_interface if one.ip and not one.ip.is_link_local and one.address not in vips]
    for candidate in (node_ip, *inventory.declared_addresses(host), *extra):
        parsed = parse_address(candidate)
        if vip and parsed and parsed.version == vip.version and parsed != vip:
            return candidate
    return ""


def vip_interface(inventory: Inventory, host: str, node_ip: str, facts: HostFacts | None) -> tuple[str, int]:
    """The interface and prefix length for the virtual IP on one load balancer.

    The interface is the configured one, or else the one with the node IP. The prefix length is that of the interface's
    subnet with the virtual IP, or else that of a single address (32 or 128).
    """
    vip = parse_address(inventory.text("kube_api_vip"))
    node_interface = facts.interface_of(node_ip) if facts else None
    interface = inventory.text("kube_api_vip_interface", host) or (node_interface.interface if node_interface else "")
    if vip is None:
        return interface, 0
    for candidate in (facts and facts.addresses) or ():
        if (
            candidate.interface == interface
            and candidate.ip != vip
            and in_subnet(str(vip), candidate.address, candidate.prefix)
        ):
            return interface, candidate.prefix
    return interface, vip.max_prefixlen


def has_vip_on_nodes(inventory: Inventory) -> bool:
    """Whether keepalived runs on a host that is also a Kubernetes node."""
    return bool(inventory.text("kube_api_vip")) and any(host in inventory.nodes for host in inventory.load_balancers)

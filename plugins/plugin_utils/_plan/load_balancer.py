# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""haproxy and keepalived: which hosts run them, and with which settings."""

from collections.abc import Mapping

from ...module_utils._core.addresses import join_host_port
from ...module_utils._distro.kubespray import NGINX_PROXY
from ...module_utils._facts.model import Address, ExistingSetup, HaproxySection, HostFacts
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


MAX_DRAINED_WORKERS = 3


def hosts(inventory: Inventory, kind: str) -> list[str]:
    """Hosts with haproxy: the load balancers, or all nodes with a node-local endpoint."""
    return list(inventory.nodes if kind == endpoint.LOCAL else inventory.load_balancers)


def drained_on(inventory: Inventory, kind: str) -> list[str]:
    """Each costs two serial calls per restart. A worker's haproxy only serves its own components, which retry."""
    found = hosts(inventory, kind)
    workers = [host for host in found if kind == endpoint.LOCAL and not inventory.is_control_plane(host)]
    skipped = set(workers[MAX_DRAINED_WORKERS:])
    return [host for host in found if host not in skipped]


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
        "drained_on": drained_on(inventory, kind),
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
    sources, former = vrrp_addresses(inventory, facts, addresses), former_peers(inventory, facts, addresses)
    for index, host in enumerate(inventory.load_balancers):
        interface, prefix = vip_interface(inventory, host, addresses.get(host, ""), facts.get(host))
        result[host] = {
            "vip_interface": interface,
            "vip_prefix": prefix,
            "priority": _HIGHEST_PRIORITY - index,
            "address": sources[host][0],
            "peers": [one for peer in inventory.load_balancers if peer != host for one in sources[peer]] + former,
        }
    return result


def former_peers(inventory: Inventory, facts: Mapping[str, HostFacts], node_ips: Mapping[str, str]) -> list[str]:
    """The load balancers that have left the group, but still run. As strangers they would also claim the virtual IP."""
    known = {one for sources in vrrp_addresses(inventory, facts, node_ips).values() for one in sources}
    running: set[str] = set()
    for host, one in facts.items():
        if one.load_balancer and host in inventory.load_balancers:
            running.update(one.load_balancer.get("running_peers", ()))
        if host in inventory.load_balancers or not (one.load_balancer and one.load_balancer.get("keepalived_active")):
            known.update(address.address for address in one.addresses or ())
    return sorted(running - known)


def vrrp_addresses(
    inventory: Inventory, facts: Mapping[str, HostFacts], node_ips: Mapping[str, str]
) -> dict[str, list[str]]:
    """The VRRP source address of each load balancer. An unreachable one may have several candidates."""
    sources = {}
    for host in inventory.load_balancers:
        node_ip = node_ips.get(host, "")
        working = _working_source(inventory, facts, host, node_ip)
        sources[host] = [working or vrrp_address(inventory, host, node_ip, facts.get(host)) or node_ip]
    # Only the configuration of its peers tells which address an unreachable host uses.
    running = [one for host in inventory.load_balancers if host in facts and (one := facts[host].load_balancer)]
    peers = dict.fromkeys(peer for one in running for peer in one.get("peers", ()))
    known = {*(one.get("source") for one in running), *(one[0] for one in sources.values())}
    unassigned = [peer for peer in peers if peer not in known]
    unknown = [host for host in inventory.load_balancers if host not in facts and sources[host][0] not in peers]
    for host in unknown:
        count = len(unassigned) if host == unknown[-1] else 1
        sources[host], unassigned = unassigned[:count] or sources[host], unassigned[count:]
    return sources


def _working_source(inventory: Inventory, facts: Mapping[str, HostFacts], host: str, node_ip: str) -> str:
    """The source address that keepalived already uses, or "" if it has to be chosen.

    Peers ignore each other while they disagree about an address, so one that works is never changed. Depending on
    rp_filter, even an address of another interface works. If it does not, several hosts hold the virtual IP.
    """
    running, vip = facts[host].load_balancer if host in facts else None, inventory.text("kube_api_vip")
    link = facts[host].interface_of(running.get("source", "")) if running else None
    interface, _prefix = vip_interface(inventory, host, node_ip, facts.get(host))
    if not running or not link or running.get("interface") != interface or (":" in link.address) != (":" in vip):
        return ""
    holders = [peer for peer in inventory.load_balancers if peer in facts and facts[peer].interface_of(vip)]
    is_proven = len(holders) <= 1 and (bool(running.get("peers")) or len(inventory.load_balancers) == 1)
    return running["source"] if link.interface == interface or is_proven else ""


def vrrp_address(inventory: Inventory, host: str, node_ip: str, facts: HostFacts | None) -> str:
    """The best source address for VRRP packets, in the IP family of the virtual IP; "" if the host has none.

    keepalived binds its socket to the virtual IP's interface, so the addresses of that interface come first: the node
    IP, another declared address, one in the virtual IP's subnet, any other.
    """
    vip = parse_address(inventory.text("kube_api_vip"))
    interface, _prefix = vip_interface(inventory, host, node_ip, facts)
    vips = [line.partition("/")[0] for line in listeners(facts)["addresses"]]
    on_interface = {
        one.ip: one.address
        for one in (*in_vip_subnet(inventory, facts), *((facts and facts.addresses) or ()))
        if one.interface == interface and one.ip and not one.ip.is_link_local and one.address not in vips
    }
    candidates = (node_ip, *inventory.declared_addresses(host), *on_interface.values())
    for candidate in sorted(candidates, key=lambda one: parse_address(one) not in on_interface):
        parsed = parse_address(candidate)
        if vip and parsed and parsed.version == vip.version and parsed != vip:
            return candidate
    return ""


def in_vip_subnet(inventory: Inventory, facts: HostFacts | None) -> list[Address]:
    """The host's own addresses whose subnet contains the virtual IP."""
    vip = inventory.text("kube_api_vip")
    own = (one for one in (facts and facts.addresses) or () if one.ip != parse_address(vip))
    return [one for one in own if in_subnet(vip, one.address, one.prefix)]


def vip_interface(inventory: Inventory, host: str, node_ip: str, facts: HostFacts | None) -> tuple[str, int]:
    """The interface and prefix length for the virtual IP on one load balancer.

    The interface is the configured one, or else the one with the node IP, unless only another one is in the virtual
    IP's subnet. The prefix length is that of this subnet, or else that of a single address (32 or 128).
    """
    vip, subnets = parse_address(inventory.text("kube_api_vip")), in_vip_subnet(inventory, facts)
    node_interface = facts.interface_of(node_ip) if facts else None
    default = node_interface.interface if node_interface else ""
    is_routed = inventory.flag("kube_allow_vip_outside_subnet")
    if subnets and not is_routed and all(one.interface != default for one in subnets):
        default = subnets[0].interface
    interface = inventory.text("kube_api_vip_interface", host) or default
    prefixes = (one.prefix for one in subnets if one.interface == interface)
    return interface, next(prefixes, vip.max_prefixlen if vip else 0)


def has_vip_on_nodes(inventory: Inventory) -> bool:
    """Whether keepalived runs on a host that is also a Kubernetes node."""
    return bool(inventory.text("kube_api_vip")) and any(host in inventory.nodes for host in inventory.load_balancers)

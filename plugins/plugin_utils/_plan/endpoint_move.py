# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves the API endpoint of a running cluster.

No progress is stored: each run updates whatever still refers to an old endpoint.
"""

from collections.abc import Mapping, Sequence

from ...module_utils._core.addresses import canonical, join_host_port
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._pki.kubeconfigs import differences
from .._inventory.model import Inventory, in_subnet, parse_address
from . import load_balancer
from .endpoint import LOCAL, USER, Endpoint, haproxy_port, is_loopback, split_host_port
from .load_balancer import listeners
from .model import Listeners
from .sans import endpoint_host, endpoint_sans


def old_endpoints(facts: Mapping[str, HostFacts], desired: Endpoint) -> list[str]:
    """Old endpoints that the cluster still refers to, as host:port. The move is complete when there are none."""
    in_use = {
        one for host_facts in facts.values() if host_facts.state == COMPLETE for one in host_facts.endpoints.values()
    }
    return sorted(in_use - {str(desired)}) if desired.host else []


def current_endpoint(control_planes: Sequence[HostFacts], desired: Endpoint) -> Endpoint:
    """The endpoint that the cluster serves. That is `desired` as soon as a move to it has reached a control plane."""
    in_use = [one.endpoints.get(source) for source in (drift.KUBEADM_MAP, "admin.conf") for one in control_planes]
    if str(desired) in in_use:
        return desired
    try:
        host, port = split_host_port(next(filter(None, in_use), ""))
    except ValueError:  # there is no cluster, or its endpoint is unknown
        return desired
    return Endpoint(LOCAL if is_loopback(host) else USER, host, port)


def stored_sans(first_cp: HostFacts) -> list[str]:
    """`apiServer.certSANs` in the cluster's ClusterConfiguration."""
    section = first_cp.cluster_configuration.get("apiServer")
    sans = section.get("certSANs") if isinstance(section, Mapping) else None
    return [str(name) for name in sans] if isinstance(sans, list) else []


def old_sans(former: Sequence[str], first_cp: HostFacts) -> list[str]:
    """The SANs of old endpoints, which stay in the API server certificates."""
    return [*map(endpoint_host, former), *endpoint_sans(stored_sans(first_cp))]


def kubeconfigs(
    inventory: Inventory, facts: Mapping[str, HostFacts], documents: Sequence[dict[str, object]]
) -> list[str]:
    """Control planes whose kubeconfigs still point to an old endpoint."""
    desired = drift.desired_configuration(documents).cluster
    return [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == COMPLETE and differences(facts[host].running_config.servers, desired)
    ]


def old_listeners(inventory: Inventory, facts: Mapping[str, HostFacts], kind: str) -> dict[str, Listeners]:
    """The old ports and virtual IPs of each host with haproxy. They stay until the endpoint has moved."""
    port = haproxy_port(inventory, kind)
    vip = parse_address(inventory.text("kube_api_vip"))
    by_host: dict[str, Listeners] = {}
    for host in (host for host in load_balancer.hosts(inventory, kind) if host in facts):
        current = listeners(facts[host])
        by_host[host] = {
            "binds": [bind for bind in current["binds"] if not bind.endswith(f":{port}")],
            "addresses": [line for line in current["addresses"] if parse_address(line.partition("/")[0]) != vip],
        }
    for host in (host for host in inventory.load_balancers if vip and host in facts):
        if not _has_vips(facts[host]):
            peers = [by_host[peer] for peer in inventory.load_balancers if peer in by_host and _has_vips(facts[peer])]
            by_host[host] = _merge_listeners(inventory, host, facts[host], [by_host[host], *peers])
    return {host: one for host, one in by_host.items() if any(one.values())}


def _has_vips(host_facts: HostFacts) -> bool:
    return bool(listeners(host_facts)["addresses"])


def _merge_listeners(inventory: Inventory, host: str, host_facts: HostFacts, sources: Sequence[Listeners]) -> Listeners:
    """Add the peers' old listeners to a new load balancer, which may become VRRP master as soon as it starts."""
    used_ports = {
        *(host_facts.ports or ()),
        *([str(inventory.number("kube_api_port"))] if inventory.is_control_plane(host) else []),
    }
    binds = [bind for one in sources for bind in one["binds"] if bind.rpartition(":")[2] not in used_ports]
    addresses = []
    for cidr in dict.fromkeys(line.split()[0] for one in sources for line in one["addresses"]):
        interfaces = [
            one.interface for one in host_facts.addresses or () if in_subnet(_parse_vip(cidr), one.address, one.prefix)
        ]
        addresses.append(f"{cidr} dev {interfaces[0]}" if interfaces else cidr)
    return {"binds": list(dict.fromkeys([*sources[0]["binds"], *binds])), "addresses": addresses}


def _parse_vip(line: str) -> str:
    """The address in a line of keepalived.conf, such as ``10.0.0.10/24 dev eth0``."""
    return canonical(line.split()[0].partition("/")[0])


def listeners_in_use(inventory: Inventory, facts: Mapping[str, HostFacts], desired: Endpoint) -> list[str]:
    """The listeners (address:port) that this run would remove although kube_api_endpoint resolves to them."""
    if desired.kind != USER:
        return []
    resolved_ips = {
        canonical(one) for host_facts in facts.values() for one in (host_facts.resolved or {}).get(desired.host, ())
    }
    resolved_ips.add(canonical(desired.host))
    vip = canonical(inventory.text("kube_api_vip"))
    keeps_port = inventory.number("kube_load_balancer_port") == desired.port
    removed = set()
    for host, host_facts in facts.items():
        vips = {_parse_vip(line) for line in listeners(host_facts)["addresses"]}
        binds = [bind for bind in listeners(host_facts)["binds"] if not bind.startswith("127.")]
        if any(bind.endswith(f":{desired.port}") for bind in binds):
            stays = keeps_port and host in inventory.load_balancers
            removed |= vips - {vip} if stays else vips | {canonical(one.address) for one in host_facts.addresses or ()}
    if keeps_port and inventory.load_balancers:
        removed.discard(vip)  # the inventory's load balancers still serve it
    return [join_host_port(address, desired.port) for address in sorted(resolved_ips & removed)]


def uninspected_nodes(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Nodes whose kubeconfigs this run has not read: unreachable, excluded by --limit, or not in the inventory."""
    known = {inventory.node_name(host) for host in inventory.nodes} | {
        host_facts.node_name for host_facts in facts.values()
    }
    in_cluster = {node["name"] for host_facts in facts.values() for node in host_facts.cluster_nodes}
    return [host for host in inventory.nodes if host not in facts] + sorted(in_cluster - known)


def keeps_old_listeners(inventory: Inventory, facts: Mapping[str, HostFacts], desired: Endpoint) -> bool:
    """Whether this run leaves old addresses and ports on the load balancers, because clients may still use them."""
    return bool(listeners_in_use(inventory, facts, desired) or uninspected_nodes(inventory, facts))


def unneeded_services(inventory: Inventory, facts: Mapping[str, HostFacts], kind: str) -> dict[str, list[str]]:
    """The managed haproxy and keepalived services that the desired endpoint does not need, by host."""
    vip_hosts = inventory.load_balancers if inventory.text("kube_api_vip") else ()
    haproxy_hosts = set(load_balancer.hosts(inventory, kind))
    services: dict[str, list[str]] = {}
    for host, host_facts in facts.items():
        if _has_vips(host_facts) and host not in vip_hosts:
            services[host] = ["keepalived"]
        if listeners(host_facts)["binds"] and host not in haproxy_hosts:
            services.setdefault(host, []).append("haproxy")
    return services

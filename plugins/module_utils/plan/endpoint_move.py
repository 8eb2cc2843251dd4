# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the endpoint of a living cluster moves; pure.

Nothing is remembered: whatever names another endpoint than the wanted one has to follow.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..core.addresses import canonical, join_host_port
from ..core.module import Json
from ..inventory.model import Inventory, in_subnet, parse_address
from ..kubeadm import drift
from ..kubeadm.host_state import COMPLETE
from ..kubeadm.kubeconfigs import differences
from ..kubeadm.sans import endpoint_host, of_endpoints
from . import load_balancer
from .changes import running
from .endpoint import LOCAL, USER, Endpoint
from .facts import Facts, mapping, strings, text

Served = dict[str, list[str]]
"""`binds` of haproxy and `addresses` of keepalived."""


def former(facts: Mapping[str, Facts], wanted: Endpoint) -> list[str]:
    """Other endpoints that a living cluster still names, as host:port. While there are some, it moves."""
    named = {one for own in facts.values() if own.state == COMPLETE for one in own.endpoints.values()}
    return sorted(named - {str(wanted)}) if wanted.host else []


def certificate_names(former: Sequence[str], kept: Mapping[str, object]) -> list[str]:
    """Names of earlier endpoints that the API servers' certificates keep."""
    names = strings(mapping(kept, "apiServer").get("certSANs"))
    return [*map(endpoint_host, former), *of_endpoints(names)]


def kubeconfigs(inventory: Inventory, facts: Mapping[str, Facts], documents: Sequence[Json]) -> list[str]:
    """Control planes whose kubeconfigs have to name another endpoint."""
    asked = drift.of_documents(documents).cluster
    return [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == COMPLETE and differences(running(facts[host]).servers, asked)
    ]


def before(inventory: Inventory, facts: Mapping[str, Facts], kind: str) -> dict[str, Served]:
    """The other ports and virtual addresses that hosts with haproxy serve now, and until the endpoint has moved."""
    port = inventory.number("kube_local_load_balancer_port" if kind == LOCAL else "kube_load_balancer_port")
    vip = parse_address(inventory.text("kube_api_vip"))
    found = {}
    for host in (host for host in load_balancer.hosts(inventory, kind) if host in facts):
        binds, shared = (strings(facts[host].load_balancer.get(name)) for name in ("binds", "addresses"))
        found[host] = {
            "binds": [bind for bind in binds if not bind.endswith(f":{port}")],
            "addresses": [line for line in shared if parse_address(line.partition("/")[0]) != vip],
        }
    for host in (host for host in inventory.load_balancers if vip and host in facts):
        if not _shares(facts[host]):
            peers = [found[peer] for peer in inventory.load_balancers if peer in found and _shares(facts[peer])]
            found[host] = _as_peers(inventory, host, facts[host], [found[host], *peers])
    return {host: one for host, one in found.items() if any(one.values())}


def _shares(own: Facts) -> bool:
    return bool(own.load_balancer.get("addresses"))


def _as_peers(inventory: Inventory, host: str, own: Facts, served: Sequence[Served]) -> Served:
    """What a new load balancer takes over from the others, because it may become the VRRP master at once."""
    taken = {*own.ports, *([str(inventory.number("kube_api_port"))] if inventory.is_control_plane(host) else [])}
    binds = [bind for one in served for bind in one["binds"] if bind.rpartition(":")[2] not in taken]
    addresses = []
    for cidr in dict.fromkeys(line.split()[0] for one in served for line in one["addresses"]):
        near = [one.interface for one in own.addresses if in_subnet(_address(cidr), one.address, one.prefix)]
        addresses.append(f"{cidr} dev {near[0]}" if near else cidr)
    return {"binds": list(dict.fromkeys([*served[0]["binds"], *binds])), "addresses": addresses}


def _address(line: str) -> str:
    """The address in a line of keepalived, such as ``10.0.0.10/24 dev eth0``."""
    return canonical(line.split()[0].partition("/")[0])


def still_resolved(inventory: Inventory, facts: Mapping[str, Facts], wanted: Endpoint) -> list[str]:
    """Where kube_api_endpoint leads, as address:port, if load balancers serve it now and the inventory drops it."""
    if wanted.kind != USER:
        return []
    targets = {canonical(one) for own in facts.values() for one in own.resolved.get(wanted.host, ())}
    targets.add(canonical(wanted.host))
    vip = canonical(inventory.text("kube_api_vip"))
    keeps_port = inventory.number("kube_load_balancer_port") == wanted.port
    dropped = set()
    for host, own in facts.items():
        shared = {_address(line) for line in strings(own.load_balancer.get("addresses"))}
        binds = [bind for bind in strings(own.load_balancer.get("binds")) if not bind.startswith("127.")]
        if any(bind.endswith(f":{wanted.port}") for bind in binds):
            stays = keeps_port and host in inventory.load_balancers
            dropped |= shared - {vip} if stays else shared | {canonical(one.address) for one in own.addresses}
    if keeps_port and inventory.load_balancers:
        dropped.discard(vip)  # the load balancers of the inventory serve it
    return [join_host_port(address, wanted.port) for address in sorted(targets & dropped)]


def unseen_nodes(inventory: Inventory, facts: Mapping[str, Facts]) -> list[str]:
    """Nodes whose kubeconfigs this run has not read: unreachable, left out by --limit, or not in the inventory."""
    known = {inventory.node_name(host) for host in inventory.nodes} | {own.node_name for own in facts.values()}
    in_cluster = {text(node, "name") for own in facts.values() for node in own.cluster_nodes}
    return [host for host in inventory.nodes if host not in facts] + sorted(in_cluster - known)


def keeps_old(inventory: Inventory, facts: Mapping[str, Facts], wanted: Endpoint) -> bool:
    """Whether this run leaves earlier addresses and ports on the load balancers, because clients may still use them."""
    return bool(still_resolved(inventory, facts, wanted) or unseen_nodes(inventory, facts))


def unneeded(inventory: Inventory, facts: Mapping[str, Facts], kind: str) -> dict[str, list[str]]:
    """Programs of this collection on hosts that need them for no endpoint any more."""
    sharing = inventory.load_balancers if inventory.text("kube_api_vip") else ()
    programs = (
        ("keepalived", "addresses", set(sharing)),
        ("haproxy", "binds", set(load_balancer.hosts(inventory, kind))),
    )
    found = {
        host: [name for name, serves, needed in programs if own.load_balancer.get(serves) and host not in needed]
        for host, own in facts.items()
    }
    return {host: names for host, names in found.items() if names}

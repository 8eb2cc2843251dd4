# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether the endpoint of a cluster moves, whether it may, and what the load balancers serve meanwhile."""

from __future__ import annotations

from collections.abc import Iterator

from ..inventory.model import parse_address
from ..kubeadm.drift import KUBEADM_MAP
from ..plan import cluster, endpoint, endpoint_move, load_balancer
from ..plan.facts import strings
from .common import Rule, about
from .context import BUILD, Context
from .findings import Finding
from .living_cluster import nodes_of_nobody

_SUBJECT = "API endpoint"
_ADMIN = "admin.conf"


def confirmed(context: Context) -> Iterator[Finding]:
    """The endpoint moves only if the command line names the new one: a typing mistake must not move a cluster."""
    first = context.first_control_plane()
    living = first.endpoints.get(KUBEADM_MAP, "") if first else ""
    if not living or context.maintains:
        return
    inventory = context.inventory
    addresses = cluster.first_addresses(inventory, context.facts)
    wanted = endpoint.decide(inventory, addresses, inventory.control_planes[0])
    asked, address = str(wanted), living.rpartition(":")[0].strip("[]")
    # After a backup from before the move was restored, only the control planes' own kubeconfigs name the new one.
    moved = asked in {context.facts[host].endpoints.get(_ADMIN) for host in context.existing()}
    if asked == living or moved or address in context.moved().values():
        return
    given = inventory.text("kube_confirm_endpoint")
    if given == asked and context.purpose == BUILD:
        yield from _together(context, living)
        return
    wrong = f"would move from {living}, which certificates and kubeconfigs name, to {asked}"
    keep = f"set kube_api_endpoint: '{living}' to keep it"
    if wanted.kind == endpoint.LOAD_BALANCER and not any(own.interface_of(address) for own in context.facts.values()):
        host = inventory.load_balancers[0]
        keep += f"; if it was the address of {host}, give it back, or set kube_api_vip: {address}"
    owner = next((host for host in inventory.control_planes if address in context.addresses(host)), "")
    if owner and len(inventory.control_planes) > 1:
        wrong = f"is {living}, {owner} itself, in all certificates and kubeconfigs: no other host can take over"
        keep = f"set kube_api_endpoint: '{living}' and kube_allow_single_endpoint: true to go on without fail-over"
    if given:
        wrong += f"; kube_confirm_endpoint is {given}"
    fix = f"to move it, run cluster.yml with -e kube_confirm_endpoint={asked}; or {keep}"
    yield Finding("0412", _SUBJECT, "", wrong, fix, file=inventory.origin("kube_api_endpoint"))


def _together(context: Context, living: str) -> Iterator[Finding]:
    """Every node follows in this run. One that stayed behind would lose the cluster with the old endpoint."""
    silent = [host for host in context.inventory.nodes if host not in context.facts]
    joining = cluster.replaced_control_planes(context.inventory, context.facts)
    for names, wrong, fix in (
        (silent, "silent", "make them reachable, or remove them with remove_node.yml"),
        (nodes_of_nobody(context), "not in the inventory", "add them, or remove them with remove_node.yml"),
        (joining, "to join again", f"let them join first, with kube_api_endpoint: '{living}'"),
    ):
        if names:
            wrong = f"cannot move from {living} without all nodes of the cluster, and these are {wrong}: "
            yield Finding("0440", _SUBJECT, "", wrong + ", ".join(names), fix)


def old_addresses(context: Context) -> Iterator[Finding]:
    """Load balancers keep an address or port that the inventory has dropped while clients may still use it."""
    inventory, facts = context.inventory, context.facts
    if context.purpose != BUILD or not context.existing():
        return
    wanted = endpoint.decide(inventory, cluster.first_addresses(inventory, facts), inventory.control_planes[0])
    resolved = endpoint_move.still_resolved(inventory, facts, wanted)
    unseen = endpoint_move.unseen_nodes(inventory, facts)
    has_old = endpoint_move.before(inventory, facts, wanted.kind) or endpoint_move.unneeded(
        inventory, facts, wanted.kind
    )
    if resolved:
        wrong = f"leads to {', '.join(resolved)}, which the inventory no longer has: the load balancers keep serving it"
        fix = "change DNS or kube_api_endpoint to the new address and port, then run cluster.yml again to remove it"
        yield Finding("0441", _SUBJECT, "", wrong, fix)
    elif unseen and has_old:
        wrong = f"has an earlier address or port on the load balancers, which stays: {', '.join(unseen)} may use it"
        fix = "run cluster.yml with all nodes reachable and in the inventory, or remove them with remove_node.yml"
        yield Finding("0442", _SUBJECT, "", wrong, fix)


def one_family(context: Context) -> Iterator[Finding]:
    """A VRRP instance has one address family: for its virtual IPs, old and new, and for the packets of its peers."""
    inventory = context.inventory
    vip = parse_address(inventory.text("kube_api_vip"))
    if vip is None or context.purpose != BUILD or (context.existing() and endpoint.kind_of(inventory) != endpoint.VIP):
        return
    for host, own in context.found(inventory.load_balancers):
        address = next(iter(context.addresses(host)), "")
        interface, _prefix = load_balancer.vip_interface(inventory, host, address, own)
        shared = (parse_address(line.partition("/")[0]) for line in strings(own.load_balancer.get("addresses")))
        others = [one for one in shared if one and one.version != vip.version and own.interface_of(str(one))]
        if interface and address and not load_balancer.vrrp_address(inventory, host, address, own):
            wrong = f"cannot be announced by keepalived: {host} has no IPv{vip.version} address on {interface}"
            yield about(inventory, "0443", "kube_api_vip", wrong, "add one, or choose a virtual IP of the other family")
        elif others and context.existing():
            wrong = f"is of another family than {others[0]}, and keepalived cannot serve both while the endpoint moves"
            fix = "keep the family, or move the endpoint to the address of a load balancer first"
            yield about(inventory, "0443", "kube_api_vip", wrong, fix)


RULES = (Rule("0412", confirmed), Rule("0441", old_addresses), Rule("0443", one_family))

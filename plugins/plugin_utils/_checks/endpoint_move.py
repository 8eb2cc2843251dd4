# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for moving the API endpoint of an existing cluster."""

from collections.abc import Iterator

from ...module_utils._core.advice import SetVariable, advise
from ...module_utils._kubeadm.drift import KUBEADM_MAP
from .._inventory.model import parse_address
from .._plan import cluster, endpoint, endpoint_move, load_balancer
from .common import about
from .context import BUILD, UPGRADE, Context, HostRule
from .existing_cluster import nodes_not_in_inventory
from .findings import Finding

_SUBJECT = "API endpoint"
_ADMIN_KUBECONFIG = "admin.conf"


def check_move_confirmed(context: Context) -> Iterator[Finding]:
    """Require the new endpoint on the command line, so that a typo cannot move the endpoint of a cluster."""
    first = context.first_control_plane()
    current = first.endpoints.get(KUBEADM_MAP, "") if first else ""
    if not current:
        return
    inventory = context.inventory
    addresses = cluster.first_addresses(inventory, context.facts)
    new_endpoint = endpoint.decide(inventory, addresses, inventory.control_planes[0])
    desired, address = str(new_endpoint), current.rpartition(":")[0].strip("[]")
    # If a backup from before the move was restored, kubeadm-config has the old endpoint and admin.conf the new one.
    moved = desired in {context.facts[host].endpoints.get(_ADMIN_KUBECONFIG) for host in context.existing()}
    if desired == current or moved or address in context.moved().values():
        return
    confirmation = inventory.text("kube_confirm_endpoint")
    if context.repair_only:
        problem = f"cannot move from {current} to {desired} while changes are postponed"
        yield Finding("E0440", _SUBJECT, "", problem, advise(SetVariable("kube_api_endpoint", current)))
        return
    if confirmation == desired and context.purpose == BUILD:
        yield from _check_all_nodes_move(context, current)
        return
    problem = f"would move from {current} to {desired}, which changes certificates and kubeconfigs"
    alternative = f"set kube_api_endpoint: '{current}' to keep the current endpoint"
    if new_endpoint.kind == endpoint.LOAD_BALANCER and not any(
        facts.interface_of(address) for facts in context.facts.values()
    ):
        host = inventory.load_balancers[0]
        alternative += f"; if it was the address of {host}, restore that address, or set kube_api_vip: {address}"
    owner = next((host for host in inventory.control_planes if address in context.addresses(host)), "")
    if owner and len(inventory.control_planes) > 1:
        problem = f"is currently {current}, the address of {owner}, so it cannot fail over to the other control planes"
        alternative = (
            f"set kube_api_endpoint: '{current}' and kube_allow_single_endpoint: true to continue without failover"
        )
    if confirmation:
        problem += f"; kube_confirm_endpoint is {confirmation}"
    fix = f"to move the endpoint, run cluster.yml with -e kube_confirm_endpoint={desired}; or {alternative}"
    yield Finding("E0412", _SUBJECT, "", problem, fix, file=inventory.origin("kube_api_endpoint"))


def _check_all_nodes_move(context: Context, current: str) -> Iterator[Finding]:
    """Check that every node moves in this run. Any other would be cut off when the old endpoint is removed."""
    unreachable = [host for host in context.inventory.nodes if host not in context.facts]
    joining = cluster.replaced_control_planes(context.inventory, context.facts)
    for names, problem, fix in (
        (unreachable, "unreachable", "make these nodes reachable, or remove them with remove_node.yml"),
        (nodes_not_in_inventory(context), "not in the inventory", "add these nodes, or run remove_node.yml for them"),
        (joining, "waiting to rejoin", f"join these nodes first, with kube_api_endpoint: '{current}'"),
    ):
        if names:
            problem = f"cannot move from {current} while these nodes are {problem}: "
            yield Finding("E0440", _SUBJECT, "", problem + ", ".join(names), fix)


def check_old_addresses(context: Context) -> Iterator[Finding]:
    """Warn if load balancers must keep an old address or port because clients may still use it."""
    inventory, facts = context.inventory, context.facts
    if not context.existing():
        return
    new_endpoint = endpoint.decide(inventory, cluster.first_addresses(inventory, facts), inventory.control_planes[0])
    resolved = endpoint_move.listeners_in_use(inventory, facts, new_endpoint)
    uninspected = endpoint_move.uninspected_nodes(inventory, facts)
    has_old = endpoint_move.old_listeners(inventory, facts, new_endpoint.kind) or endpoint_move.unneeded_services(
        inventory, facts, new_endpoint.kind
    )
    if resolved:
        problem = f"resolves to {', '.join(resolved)}, the previous address, so the load balancers keep serving it"
        fix = "change DNS or kube_api_endpoint to the new address and port, then run cluster.yml to remove the old one"
        yield Finding("W0441", _SUBJECT, "", problem, fix)
    elif uninspected and has_old:
        problem = (
            "the load balancers keep serving the old address or port, "
            f"because {', '.join(uninspected)} may still use it"
        )
        fix = "run cluster.yml with these nodes reachable and in the inventory, or remove the nodes (remove_node.yml)"
        yield Finding("W0442", _SUBJECT, "", problem, fix)


def check_vip_ip_family(context: Context) -> Iterator[Finding]:
    """Check that the old and new virtual IPs and the VRRP peers have one IP family, as keepalived requires."""
    inventory = context.inventory
    vip = parse_address(inventory.text("kube_api_vip"))
    if vip is None or (context.existing() and endpoint.kind_of(inventory) != endpoint.VIP):
        return
    for host, facts in context.found(inventory.load_balancers):
        address = next(iter(context.addresses(host)), "")
        interface, _prefix = load_balancer.vip_interface(inventory, host, address, facts)
        lines = facts.load_balancer["addresses"] if facts.load_balancer else []
        shared = (parse_address(line.partition("/")[0]) for line in lines)
        old_vips = [one for one in shared if one and one.version != vip.version and facts.interface_of(str(one))]
        if interface and address and not load_balancer.vrrp_address(inventory, host, address, facts):
            problem = f"cannot be announced by keepalived: {host} has no IPv{vip.version} address on {interface}"
            yield about(
                inventory,
                "E0443",
                "kube_api_vip",
                problem,
                "assign one to that interface, or choose a virtual IP of the other IP family",
            )
        elif old_vips and context.existing():
            problem = f"has a different IP family than {old_vips[0]}; keepalived cannot serve both during the move"
            fix = "use a virtual IP of the same IP family, or first move the endpoint to a load balancer's address"
            yield about(inventory, "E0443", "kube_api_vip", problem, fix)


HOST_RULES = (
    HostRule("E0412", check_move_confirmed, runs_for={BUILD, UPGRADE}),
    HostRule("W0441", check_old_addresses, runs_for={BUILD}),
    HostRule("E0443", check_vip_ip_family, runs_for={BUILD}),
)

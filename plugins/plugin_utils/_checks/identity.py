# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that each host is one node, with the role and the name that the inventory asks for."""

from collections.abc import Iterator

from ...module_utils._core.advice import Advice, HostAction, Route, Run, SetVariable, Step, advise
from .._inventory.model import split_list
from .._inventory.values import show
from .._plan import state
from .._plan.identity import Identities
from . import lost_quorum
from .common import duplicates
from .context import ALL, Context, HostRule
from .findings import Finding

_NAME = "kube_node_name"


def check_identities(context: Context) -> Iterator[Finding]:
    """Report one kind of conflict at a time: a removal by name is only safe once each name belongs to one host."""
    identities = Identities(context.inventory, context.facts)
    conflicts = list(_clones(context, identities)) or list(_taken_names(context)) or list(_mixed_up(context))
    yield from conflicts or _changes(context, identities)


def _clones(context: Context, identities: Identities) -> Iterator[Finding]:
    """remove_node.yml would drain the original, and remove its etcd member. reset.yml changes only the host."""
    inventory = context.inventory
    for host, name in identities.clones.items():
        original = next((one for one in inventory.nodes if one != host and inventory.node_name(one) == name), "")
        problem = f"has the kubelet certificate of node {name}, "
        problem += f"which is host {original}" if original else "but not its IP address"
        routes = [Route(Run("reset", limit=host), Run("cluster"), when="if it is a clone")]
        if context.facts[host].cluster and not lost_quorum.has_quorum(context):  # reset.yml then keeps all etcd data
            routes = [Route(HostAction.REMOVE_FROM_INVENTORY.of(host), when="until etcd has quorum again")]
        if not original:
            routes.append(Route(SetVariable(_NAME, name, host), when=f"if it is {name} itself"))
        yield Finding("E1098", "", "", problem, advise(*routes), host)


def _taken_names(context: Context) -> Iterator[Finding]:
    """names.py compares the names in the inventory, but a node keeps its name when its host gets another."""
    inventory = context.inventory
    joined_first = sorted(inventory.nodes, key=lambda host: host not in inventory.joined.names)
    removed = split_list(inventory.text("kube_remove_hosts"))
    for host, other, name in duplicates((host, inventory.node_name(host)) for host in joined_first):
        routes = [Route(SetVariable(_NAME, "NAME", host), when="with a name that no node has")]
        if host in inventory.joined.names:  # one is a clone, but nothing shows which
            routes = [Route(SetVariable(_NAME, name, one), when=f"if {one} is the original") for one in (other, host)]
        elif context.operation == "remove_node" and host not in removed:
            continue
        problem = f"is the name that host {other} has joined with"
        yield Finding("E0204", "node name", show(name), problem, advise(*routes), host)


def _mixed_up(context: Context) -> Iterator[Finding]:
    """With the addresses of two hosts exchanged, each would get the other's settings, or be removed in its place."""
    inventory = context.inventory
    hosts = {name: host for host, name in inventory.joined.names.items()}
    for host, name in inventory.joined.names.items():
        desired = inventory.desired_node_name(host)
        if name != host and hosts.get(desired, host) != host:
            problem = f"belongs to host {hosts[desired]}, and this machine has joined as '{name}'"
            fix = advise(Route(SetVariable(_NAME, name, host), when="unless its ansible_host is wrong"))
            yield Finding("E1024", "node name", show(desired), problem, fix, host)


def _changes(context: Context, identities: Identities) -> Iterator[Finding]:
    """kubeadm cannot change a node's role, and its name is in its certificates and its Node object."""
    inventory, present = context.inventory, {*context.facts, *context.lost}
    regrouped = [host for host in identities.in_wrong_group() if host in present]
    renamed = [host for host in inventory.nodes if host in present and inventory.renames(host)]
    leaving = list(dict.fromkeys((*regrouped, *renamed)))
    obstacle = _obstacle(context, leaving) if leaving else ""

    def fix(undo: Step, kept: str) -> Advice:
        if obstacle:
            return advise(Route(undo, when=obstacle))
        rejoin = Route(Run("remove_node", {"kube_remove_hosts": ",".join(leaving)}), Run("cluster"))
        return advise(rejoin, Route(undo, when=f"to keep its {kept}"))

    for host in regrouped:
        is_promoted = inventory.is_control_plane(host)
        problem = (
            f"is already a {'worker' if is_promoted else 'control plane'}, and kubeadm cannot change a node's role"
        )
        hosts = (one for one in regrouped if inventory.is_control_plane(one) == is_promoted)
        undo = (HostAction.DEMOTE if is_promoted else HostAction.PROMOTE).of(*hosts)
        yield Finding("E1008", "", "", problem, fix(undo, "role"), host)
    for host in renamed if context.operation != "remove_node" else ():
        name, desired = inventory.node_name(host), show(inventory.desired_node_name(host))
        problem = f"differs from the name of its Node object, '{name}'"
        yield Finding("E1024", "node name", desired, problem, fix(SetVariable(_NAME, name, host), "name"), host)


def _obstacle(context: Context, leaving: list[str]) -> str:
    """Why remove_node.yml has to wait. The repair needs cluster.yml or restore.yml, which these errors stop."""
    inventory = context.inventory
    servers = dict.fromkeys((*inventory.control_planes, *inventory.etcd_hosts, *inventory.load_balancers))
    broken = {*context.lost, *state.hosts_to_repair(inventory, context.facts)}
    if waiting := [host for host in servers if host in broken and host not in leaving]:
        return f"until cluster.yml has set up {', '.join(waiting)}"
    if context.state == state.State.RESTORING:
        return "until the restore has finished"
    if not any(context.facts[host].api_ready for host in context.existing() if host not in leaving):
        return "until another control plane is healthy"
    return ""


HOST_RULES = (HostRule("E1098", check_identities, runs_for=ALL),)

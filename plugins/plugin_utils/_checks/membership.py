# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that a run touches one cluster, and that it is the one that the inventory names."""

from collections.abc import Iterable, Iterator

from ...module_utils._core.advice import HostAction, Route, Run, SetVariable, advise
from .._plan.membership import NAME
from .common import about
from .context import ALL, Context, HostRule
from .findings import Finding


def has_other_name(context: Context) -> bool:
    inventory = context.inventory
    # kubespray's own inventory has another variable for the name.
    is_unnamed = not inventory.deciding_host(NAME) and any(one.kubespray for one in context.facts.values())
    return context.membership.name not in ("", inventory.text(NAME)) and not (is_unnamed or NAME in inventory.invalid)


def check_name(context: Context) -> Iterator[Finding]:
    """The hosts may be wrong rather than the name. Then a corrected name would apply this inventory to them."""
    if has_other_name(context):
        name, hosts = context.membership.name, context.membership.control_planes
        problem = f"differs from the name of the cluster on {', '.join(hosts)} ({name})"
        fix = advise(
            Route(HostAction.CORRECT_ADDRESS.of("each host"), when="if this inventory is for another cluster"),
            Route(SetVariable(NAME, name), when=f"only if all its hosts and settings are meant for {name}"),
        )
        yield about(context.inventory, "E1023", NAME, problem, fix)


def reuse_confirmation(context: Context, hosts: Iterable[str]) -> dict[str, str]:
    """The extra variable with which reset.yml also wipes hosts that are not known to belong to this cluster."""
    return {"kube_confirm_reset": ",".join((context.inventory.text(NAME), *hosts))}


def check_foreign_hosts(context: Context) -> Iterator[Finding]:
    """Check that no node, etcd host or load balancer belongs to another cluster."""
    membership, inventory = context.membership, context.inventory
    for host in () if has_other_name(context) and not context.is_unnamed_backup else membership.foreign:
        routes = [Route(HostAction.CORRECT_ADDRESS.of())]
        if servers := membership.other_servers.get(host):
            problem = f"belongs to another cluster, whose API is running at {', '.join(servers)}"
            add = HostAction.ADD_TO_INVENTORY.of("its control planes")
            routes.append(Route(add, when="only if that is the cluster that this inventory describes"))
        else:
            what, reference = membership.mismatches[host], ", ".join(membership.control_planes) or "the other hosts"
            problem = f"belongs to another cluster: its {what} is not that of {reference}"
            if membership.is_disputed:
                routes.append(Route(HostAction.CORRECT_ADDRESS.of(*membership.control_planes or [reference])))
            elif host in (inventory.etcd_hosts if what == "etcd CA" else inventory.nodes):  # a reset goes by groups
                reset = Run("reset", reuse_confirmation(context, [host]), limit=host)
                routes.append(Route(reset, when="if that cluster no longer needs it"))
        yield Finding("E1007", "", "", problem, advise(*routes), host)


HOST_RULES = (HostRule("E1023", check_name, runs_for=ALL), HostRule("E1007", check_foreign_hosts, runs_for=ALL))

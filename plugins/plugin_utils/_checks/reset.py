# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides for all hosts whether reset.yml may wipe them, and describes what it would delete."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ...module_utils._core.advice import HostAction, Route, Run, advise
from .._inventory.access import CHECK_CONTROLLER
from .._inventory.model import split_list
from .._plan.membership import NAME
from . import membership
from .context import Context
from .findings import Finding

_DAY = 86400


def unverified(context: Context, hosts: Sequence[str]) -> list[str]:
    """The hosts that the confirmation has to name."""
    return [host for host in hosts if host not in context.facts or host in context.membership.foreign]


def refusals(context: Context, hosts: Sequence[str], confirmation: str) -> Iterator[Finding]:
    """`hosts` are the reachable hosts of the run. Their health does not matter, only whose they are."""
    if not hosts:
        yield Finding("E1015", "hosts", "", "are all unreachable", CHECK_CONTROLLER)
        return
    if membership.has_other_name(context):
        yield from membership.check_name(context)
        return
    doubtful = unverified(context, hosts)
    is_limited = len(hosts) + len(context.lost) < len(context.inventory.hosts)
    wipe = Run("reset", membership.reuse_confirmation(context, doubtful), limit=",".join(hosts) if is_limited else "")
    fix = advise(HostAction.CORRECT_ADDRESS.of(), Route(wipe, when="only if no other cluster needs it"))
    foreign = {one.host: one for one in membership.check_foreign_hosts(context)}
    for host in (host for host in doubtful if host not in split_list(confirmation)[1:]):
        unknown = Finding("E1007", "", "", "failed to report its facts, so it may belong to another cluster", "", host)
        yield replace(foreign.get(host, unknown), fix=fix)


def summary(context: Context, hosts: Sequence[str]) -> list[str]:
    """What the hosts say about their cluster. The name alone is not enough, because many clusters keep the default."""
    cluster = context.membership
    own = [context.facts[host] for host in (*cluster.control_planes, *cluster.nodes)]
    endpoints = (one.cluster_configuration.get("controlPlaneEndpoint") or one.server for one in own)
    issued = [one.authorities.since for one in own if one.authorities and one.authorities.since]

    def with_address(host: str) -> str:
        address = context.inventory.plain_text(host, "ansible_host")
        return f"{host} ({address})" if address else host

    lines = {
        "Cluster": cluster.name or f"{context.inventory.text(NAME)} in the inventory; no control plane confirms that",
        "API endpoint": next(filter(None, endpoints), "unknown"),
        "Age of its CA": f"{(context.now - min(issued)) / _DAY:.1f} days" if issued else "unknown",
        "Nodes in the cluster": max((len(one.cluster_nodes) for one in own), default=0),
        "Hosts to reset": ", ".join(map(with_address, hosts)),
        "Of another or an unknown cluster": ", ".join(unverified(context, hosts)),
        "Unreachable, and not reset": ", ".join(context.lost),
    }
    return [f"{label}: {value}" for label, value in lines.items() if value]

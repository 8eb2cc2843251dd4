# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts a run can do without: those that are unreachable, and those that --limit leaves out."""

from __future__ import annotations

from collections.abc import Iterator

from ..plan import cluster
from .common import Rule
from .context import BUILD, Context
from .findings import Finding


def missing_hosts(context: Context) -> Iterator[Finding]:
    """A run goes on without workers. Other hosts have to be left out on purpose, since the cluster depends on them."""
    inventory, exists = context.inventory, bool(context.existing())
    for host in (host for host in inventory.hosts if host not in context.facts and host not in context.unasked):
        if inventory.is_control_plane(host) and not exists:
            if not context.maintains:
                fix = "make it reachable, or take it out of kube_control_plane; do not leave it out by --limit"
                yield Finding("1012", "", "did not answer,", "and a cluster may exist there already", fix, host)
        elif host not in context.lost:
            yield Finding("1011", "", "", "is left out by --limit, and is not changed", "run without it later", host)
        elif context.maintains or (host in inventory.workers and host not in inventory.load_balancers):
            fix = "run again when it is back, or remove it with remove_node.yml"
            yield Finding("1011", "", "", f"{context.lost[host]}; the run continues without it", fix, host)
        else:
            fix = f"bring it back, or continue without it: --limit '!{host}'"
            yield Finding("1015", "", "", f"{context.lost[host]}, and it is not just a worker", fix, host)


def cluster_wide_changes(context: Context) -> Iterator[Finding]:
    """Settings of the whole cluster are stored by a control plane, so they wait for a run that includes one."""
    existing = context.existing()
    if context.purpose != BUILD or not existing or existing[0] not in context.delegates:
        return
    parts = cluster.stored_changes(context.facts[existing[0]], context.plan["configuration"])
    if parts:
        wrong = f"differs from the inventory ({', '.join(parts)}), and --limit leaves out all control planes"
        yield Finding("1016", "cluster configuration", "", wrong, "run cluster.yml without --limit to apply it")


RULES = (
    Rule("1012", missing_hosts),
    Rule("1016", cluster_wide_changes),
)

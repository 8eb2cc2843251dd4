# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of etcd without a healthy majority: a backup from a member's data, and corruption that cannot be repaired."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._core.advice import Advice, HostAction, Route, Run, advise
from ...module_utils._etcd import corruption
from .._inventory.model import split_list
from .._inventory.values import show
from .._plan import endpoint, quorum_loss
from .._plan.quorum_loss import FROM_MEMBER
from .context import BUILD, Context, HostRule
from .findings import Finding


def has_quorum(context: Context) -> bool:
    """Whether a control plane has a ready API server, or reaches a member that serves linearizable reads."""
    return any(
        facts.api_ready or any(one["leader"] and not (one["error"] or one["is_learner"]) for one in facts.etcd_members)
        for facts in context.facts.values()
    )


def advice(context: Context) -> Advice:
    """What to do about lost quorum."""
    return quorum_loss.advice(context.inventory.text("kube_cluster_name"), _survivors(context), _unreachable(context))


def _survivors(context: Context) -> list[str]:
    """The members from which a backup can be made. It also needs the keys of a control plane."""
    existing = context.existing()
    hosts = (context.inventory.etcd_hosts or existing) if existing else ()
    return [host for host, facts in context.found(hosts) if not facts.etcd_data or facts.etcd_data["has_data"]]


def _unreachable(context: Context) -> list[str]:
    servers = dict.fromkeys((*context.inventory.control_planes, *context.inventory.etcd_hosts))
    return [host for host in servers if host not in context.facts]


def _running_elsewhere(context: Context) -> dict[str, str]:
    """The etcd members and API servers on hosts without facts that accept connections, each with a host that saw it."""
    known = {one.address for facts in context.facts.values() for one in facts.addresses or ()}
    return {
        peer.name or peer.address: host
        for host, facts in context.facts.items()
        for peer in facts.peers or ()
        if peer.responds and peer.address not in known and not endpoint.is_loopback(peer.address)
    }


def check_backup_from_member(context: Context) -> Iterator[Finding]:
    """Check that quorum is lost, that the member has data, and that the user knows the other hosts to be lost."""
    host = context.inventory.text(FROM_MEMBER)
    if not host:
        return
    unreachable, confirmed = _unreachable(context), split_list(context.inventory.text("kube_confirm_lost"))
    if has_quorum(context):
        problem = "is refused, because etcd has quorum and this member may lag behind"
        yield Finding("E1345", FROM_MEMBER, show(host), problem, advise(Run("backup")))
    elif any(facts.kubespray for facts in context.facts.values()):
        problem = "is not supported for a cluster that kubespray manages"
        yield Finding("E1345", FROM_MEMBER, show(host), problem, "use kubespray's recover-control-plane.yml")
    elif host not in _survivors(context):
        problem = "is not a reachable etcd member with usable data"
        if not context.existing():
            problem = "needs the keys of a fully set up control plane, but none is reachable"
        yield Finding("E1345", FROM_MEMBER, show(host), problem, advice(context))
    elif witnesses := _running_elsewhere(context):
        problem = "is refused, because " + "; ".join(f"{by} still reaches {name}" for name, by in witnesses.items())
        listed = [one for one in unreachable if witnesses.keys() & {context.inventory.node_name(one), one}]
        step = (
            HostAction.START.of(*listed)
            if listed
            else Route(HostAction.ADD_TO_INVENTORY.of(*witnesses), Run("cluster"))
        )
        yield Finding("E1346", FROM_MEMBER, show(host), problem, advise(step))
    elif unconfirmed := [one for one in unreachable if one not in confirmed]:
        confirm = Route(quorum_loss.back_up(host, unreachable), when="if they are lost and powered off")
        problem = "could not be queried, and may still be serving behind a network partition"
        yield Finding("E1346", ", ".join(unconfirmed), "", problem, advise(HostAction.START.of(*unconfirmed), confirm))


def check_corruption_is_repairable(context: Context) -> Iterator[Finding]:
    """Stop cluster.yml at a CORRUPT alarm that it cannot clear. It would only wait for etcd to become healthy."""
    first = context.first_control_plane()
    members = first.etcd_members if first else ()
    alarmed = [one["name"] for one in members if corruption.CORRUPT in one["alarms"]]
    if alarmed and not corruption.replaceable(members):
        problem = f"has a CORRUPT alarm for {', '.join(alarmed)}, and no healthy majority to replace the data from"
        fix = quorum_loss.advice(context.inventory.text("kube_cluster_name"), (), _unreachable(context))
        yield Finding("E1347", "etcd", "", problem, fix)


FROM_MEMBER_RULE = HostRule("E1345", check_backup_from_member, runs_for={"backup"})
HOST_RULES = (FROM_MEMBER_RULE, HostRule("E1347", check_corruption_is_repairable, runs_for={BUILD}))

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of etcd's majority: a backup from a member's data, unrepairable corruption, and members that are cut off."""

from collections.abc import Iterator

from ...module_utils._core.addresses import ETCD_CLIENT_PORT, etcd_peer_url
from ...module_utils._core.advice import Advice, HostAction, Route, Run, advise
from ...module_utils._etcd import corruption
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._etcd.quorum import majority
from .._inventory.model import split_list
from .._inventory.values import show
from .._plan import cluster, endpoint, quorum_loss, state
from .._plan.quorum_loss import FROM_MEMBER
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding


def has_quorum(context: Context) -> bool:
    """Whether a control plane has a ready API server, or reaches a member that serves linearizable reads."""
    return any(
        facts.api_ready or any(one["leader"] and not (one["error"] or one["is_learner"]) for one in facts.etcd_members)
        for facts in context.facts.values()
    )


def advice(context: Context) -> Advice:
    """What to do about lost quorum. Nothing if a majority is running: it may have quorum, or regain it."""
    if _majority_runs(context):
        return advise()
    return quorum_loss.advice(context.inventory.text("kube_cluster_name"), _survivors(context), _unreachable(context))


def _majority_runs(context: Context) -> bool:
    """Whether most voters of every member list run. The inventory stands in only for unreachable external etcd."""
    reports = (facts.etcd_members for facts in context.facts.values() if facts.etcd_members)
    lists = [[_host_of(context, one) for one in report if not one["is_learner"]] for report in reports]
    return all(
        sum(_runs_etcd(context, host) for host in hosts) >= majority(len(hosts))
        for hosts in lists or [list(context.inventory.etcd_hosts)]
    )


def _host_of(context: Context, member: MemberStatus) -> str:
    inventory = context.inventory
    for host in inventory.etcd_hosts or inventory.control_planes:
        urls = set(map(etcd_peer_url, context.addresses(host)))
        if member["name"] in (host, inventory.node_name(host)) or urls.intersection(member["peer_urls"]):
            return host
    return member["name"]


def _runs_etcd(context: Context, host: str) -> bool:
    return any(str(ETCD_CLIENT_PORT) in (one.ports or ()) and not one.data_loss for _host, one in context.found([host]))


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
        yield Finding("E1345", FROM_MEMBER, show(host), problem, advice(context) or advise(Run("check")))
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


def check_cut_off_members(context: Context) -> Iterator[Finding]:
    """Name the members that run outside the quorum, and stop a change that could only wait for them."""
    inventory = context.inventory
    reports = [facts.etcd_members for facts in context.facts.values()]
    others = sorted({one["name"] for report in reports for one in report if not (one["error"] or one["is_learner"])})
    for member in quorum_loss.cut_off(reports, lambda one: _runs_etcd(context, _host_of(context, one))):
        host = _host_of(context, member)
        problem, fix = f"is running, but cut off from the quorum of {', '.join(others)}", quorum_loss.RECONNECT
        if inventory.is_control_plane(host) and context.playbook != "remove_node":
            fix += f"; or {Run('remove_node', {'kube_remove_hosts': host})}"
        yield Finding("E1348" if _blocks_change(context, host) else "W1349", "etcd member", "", problem, fix, host)


def _blocks_change(context: Context, host: str) -> bool:
    """Whether cluster.yml has to reconfigure this control plane, and does nothing that could repair a host."""
    inventory = context.inventory
    if context.purpose != BUILD or inventory.is_for_restore or host not in context.facts.keys() - context.delegates:
        return False
    hosts = context.plan["hosts"]
    return hosts[host]["action"] == cluster.CHANGE_CONTROL_PLANE and not (
        "etcd" in context.plan["changes"][host]
        or any(facts.running_config.unverified for facts in context.facts.values())
        or any("quorum_firewall" in one["groups"] for one in hosts.values())
        or state.hosts_to_repair(inventory, context.facts)
    )


FROM_MEMBER_RULE = HostRule("E1345", check_backup_from_member, runs_for={"backup"})
HOST_RULES = (
    FROM_MEMBER_RULE,
    HostRule("E1347", check_corruption_is_repairable, runs_for={BUILD}),
    HostRule("W1349", check_cut_off_members, runs_for=ALL),
)

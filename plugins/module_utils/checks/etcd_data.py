# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd's data on control planes: separate etcd clusters, data that a rejoin replaces, and the copies that it leaves."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ..core.addresses import etcd_peer_url
from ..core.paths import ETCD_DATA, ETCD_MANIFEST, MANIFESTS
from ..etcd.data_directory import KEPT
from ..inventory.model import split_list
from ..kubeadm.host_state import COMPLETE, CONTROL_PLANE, PARTIAL
from ..plan.facts import Facts, mapping, sequence, strings, text
from .common import Rule
from .context import BUILD, Context
from .findings import Finding

RESTORED = "quorum_restored"
"""The group of control planes whose data restore.yml has replaced in this run, which was confirmed."""


def _etcd(view: Facts) -> dict[str, object]:
    return mapping(view.cluster or {}, "etcd")


def _member(context: Context, view: Facts, host: str) -> Mapping[str, object]:
    """The host's entry in the member list that `view` has; empty if there is none."""
    name = context.inventory.node_name(host)
    members = (one for one in sequence(_etcd(view).get("members")) if isinstance(one, Mapping))
    return next((one for one in members if text(one, "name") == name or _is_at(one, context.facts[host])), {})


def _is_at(member: Mapping[str, object], own: Facts) -> bool:
    return any(etcd_peer_url(one.address) in strings(member.get("peer_urls")) for one in own.addresses)


def _are_separate(context: Context, one: str, other: str) -> bool:
    views = context.facts[one], context.facts[other]
    ids = {text(_etcd(view), "cluster_id") for view in views} - {""}
    return len(ids) > 1 or not (_member(context, views[0], other) and _member(context, views[1], one))


def one_etcd(context: Context) -> Iterator[Finding]:
    """All members with a quorum belong to one etcd cluster.

    Two copies of the same data have the same UID of kube-system, so that comparison does not tell them apart. A host
    that was waited for may have joined after the others were queried.
    """
    found = dict(context.found(context.inventory.control_planes))
    if len({own.cluster_uid for own in found.values()} - {""}) > 1:
        return
    groups: list[list[str]] = []
    for host, own in found.items():
        member = _member(context, own, host)
        if member.get("healthy") is True and not (member.get("is_learner") or own.waited):
            same = next((group for group in groups if not _are_separate(context, group[0], host)), None)
            if same is None:
                groups.append([host])
            else:
                same.append(host)
    if len(groups) > 1:
        wrong = f"run separate etcd clusters: {'; '.join(' and '.join(group) for group in groups)}"
        fix = f"decide which has the data that you need. On the others move {ETCD_MANIFEST} out of {MANIFESTS}, "
        fix += "then run cluster.yml, which renames their data and joins them again"
        yield Finding("1040" if context.maintains else "1031", "control planes", "", wrong, fix)


def _rejoining(context: Context) -> list[str]:
    """Control planes that cluster.yml resets and joins again, and that have etcd data or may have."""
    if context.purpose != BUILD or context.inventory.etcd_hosts or not context.existing():
        return []
    return [
        host
        for host, own in context.found(context.inventory.control_planes)
        if (own.state, own.role) == (PARTIAL, CONTROL_PLANE)
        and not own.leftovers
        and own.etcd_data.get("has_data") is not False
    ]


def rejoins(context: Context) -> Iterator[Finding]:
    """Every host whose data is replaced is named. One that has lost its data has a warning already."""
    for host in _rejoining(context):
        own = context.facts[host]
        if own.etcd_data.get("has_data") and not own.data_loss:
            wrong = f"is renamed to {ETCD_DATA}/{KEPT}TIME, because the host is reset and joins again"
            reasons = f" ({'; '.join(own.reasons)})" if own.reasons else ""
            yield Finding("1037", "etcd's data", "", wrong + reasons, "remove that copy when it is not needed", host)


def confirmed(context: Context) -> Iterator[Finding]:
    """A minority replaces the data of the other control planes only with a confirmation: it may run an older copy.

    Hosts that its etcd lists as members do not count. They have the same history, as after an interrupted join.
    """
    first, staying = context.first_control_plane(), context.existing()
    if first is None or not _member(context, first, staying[0]):
        return
    restored = context.inventory.groups.get(RESTORED, ())
    others = [host for host in _rejoining(context) if host not in restored and not _member(context, first, host)]
    given = split_list(context.inventory.text("kube_confirm_rejoin"))
    if len(others) > len(staying) and not set(others) <= set(given):
        source = ", ".join(staying)
        wrong = f"have etcd data that would be replaced by that of {source}, whose etcd does not list them as members"
        fix = f"if {source} has the data that you need, run again with -e kube_confirm_rejoin={','.join(others)}; "
        fix += f"otherwise stop etcd on {source} and start it on these hosts"
        yield Finding("1038", ", ".join(others), "", wrong, fix)


def copies(context: Context) -> Iterator[Finding]:
    """Nothing but reset.yml and remove_node.yml deletes the copies, and they share the disk with etcd."""
    for host, own in context.found(context.inventory.hosts) if context.purpose == BUILD else ():
        sizes = {path: size for path, size in mapping(own.etcd_data, "copies").items() if isinstance(size, int)}
        if sizes:
            wrong = f"takes {sum(sizes.values())} MiB on etcd's disk"
            fix = f"when it is not needed, delete it: rm -r {' '.join(sorted(sizes))}"
            yield Finding("1039", "etcd data from before a restore or rejoin", "", wrong, fix, host)


def same_machine(context: Context) -> Iterator[Finding]:
    """A join removes the etcd member with the host's name. That must not be a healthy one on another machine."""
    first = context.first_control_plane()
    if first is None or context.purpose != BUILD:
        return
    for host, own in context.found(context.inventory.control_planes):
        member = _member(context, first, host)
        if own.state != COMPLETE and own.addresses and member.get("healthy") is True and not _is_at(member, own):
            urls = ", ".join(strings(member.get("peer_urls")))
            wrong = f"is healthy on another machine ({urls}), and would be removed for this one to join"
            fix = "correct ansible_host; to replace that machine, shut it down or use remove_node.yml first"
            yield Finding("1041", "etcd member", text(member, "name"), wrong, fix, host)


RULES = (
    Rule("1040", one_etcd),
    Rule("1037", rejoins),
    Rule("1038", confirmed),
    Rule("1039", copies),
    Rule("1041", same_machine),
)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of etcd data on control planes: split clusters, data that a rejoin replaces, and leftover copies."""

import shlex
from collections.abc import Iterator

from ...module_utils._core.addresses import etcd_peer_url
from ...module_utils._core.advice import Route, Run, advise
from ...module_utils._core.paths import ETCD_DATA, ETCD_MANIFEST, MANIFESTS
from ...module_utils._etcd.data_directory import OLD_DATA_PREFIX, normalize
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._facts.model import HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._kubeadm.host_state import COMPLETE, CONTROL_PLANE, PARTIAL
from .._inventory.model import split_list
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding

RESTORED = "quorum_restored"
"""The group of control planes whose data restore.yml has replaced in this run, with the user's confirmation."""


def _find_member(context: Context, view: HostFacts, host: str) -> MemberStatus | None:
    """Find `host` in the etcd member list of another host, whose facts are `view`."""
    name = context.inventory.node_name(host)
    return next(
        (one for one in view.etcd_members if one["name"] == name or _runs_on_host(one, context.facts[host])), None
    )


def _runs_on_host(member: MemberStatus, facts: HostFacts) -> bool:
    return any(etcd_peer_url(one.address) in member["peer_urls"] for one in facts.addresses or ())


def _in_separate_clusters(context: Context, one: str, other: str) -> bool:
    views = context.facts[one], context.facts[other]
    ids = {view.cluster.etcd["cluster_id"] for view in views if view.cluster and view.cluster.etcd} - {None, ""}
    return len(ids) > 1 or not (_find_member(context, views[0], other) and _find_member(context, views[1], one))


def check_single_etcd_cluster(context: Context) -> Iterator[Finding]:
    """Check that all members with a quorum belong to one etcd cluster.

    Comparing the UID of kube-system is not enough, because copies of the same data share it. Hosts that were still
    starting are skipped: they may have joined after the other hosts were queried.
    """
    found = dict(context.found(context.inventory.control_planes))
    if len({facts.cluster.uid for facts in found.values() if facts.cluster and facts.cluster.uid}) > 1:
        return
    groups: list[list[str]] = []
    for host, facts in found.items():
        member = _find_member(context, facts, host)
        if member and member["healthy"] and not (member["is_learner"] or facts.waited):
            matching_group = next(
                (group for group in groups if not _in_separate_clusters(context, group[0], host)), None
            )
            if matching_group is None:
                groups.append([host])
            else:
                matching_group.append(host)
    if len(groups) > 1:
        problem = f"are split across separate etcd clusters: {'; '.join(' and '.join(group) for group in groups)}"
        fix = f"choose the etcd cluster to keep; on the other hosts move {ETCD_MANIFEST} out of {MANIFESTS}, "
        fix += "then run cluster.yml, which renames their etcd data directories and rejoins them"
        code = "W1040" if context.maintains else "E1031"
        yield Finding(code, "control planes", "", problem, fix)


def _rejoining_hosts(context: Context) -> list[str]:
    """Control planes that cluster.yml resets and joins again, and that may have etcd data."""
    if context.inventory.etcd_hosts or not context.existing():
        return []
    return [
        host
        for host, facts in context.found(context.inventory.control_planes)
        if (facts.state, facts.role) == (PARTIAL, CONTROL_PLANE)
        and not facts.leftovers
        and (isinstance(facts.etcd_data, Unknown) or facts.etcd_data["has_data"])
    ]


def check_replaced_data(context: Context) -> Iterator[Finding]:
    """Report each host whose etcd data will be replaced. W1033 covers hosts that have lost their data."""
    for host in _rejoining_hosts(context):
        facts = context.facts[host]
        if facts.etcd_data and facts.etcd_data["has_data"] and not facts.data_loss:
            problem = f"will be moved to {ETCD_DATA}/{OLD_DATA_PREFIX}<timestamp>, because the host will rejoin"
            reasons = f" ({'; '.join(facts.reasons)})" if facts.reasons else ""
            yield Finding(
                "W1037", "etcd data", "", problem + reasons, "delete that directory when you no longer need it", host
            )


def check_rejoin_confirmed(context: Context) -> Iterator[Finding]:
    """Require confirmation to replace the etcd data of a majority of control planes: the minority may have older data.

    Hosts that the minority's etcd lists as members are exempt: they share its history, e.g. after an interrupted join.
    """
    first, remaining = context.first_control_plane(), context.existing()
    if first is None or not _find_member(context, first, remaining[0]):
        return
    restored = context.inventory.groups.get(RESTORED, ())
    non_members = [
        host for host in _rejoining_hosts(context) if host not in restored and not _find_member(context, first, host)
    ]
    confirmed_hosts = split_list(context.inventory.text("kube_confirm_rejoin"))
    if len(non_members) > len(remaining) and not set(non_members) <= set(confirmed_hosts):
        source = ", ".join(remaining)
        problem = f"are not members of the etcd cluster on {source}; joining it would replace their etcd data"
        rejoin = Run("cluster", {"kube_confirm_rejoin": ",".join(non_members)})
        fix = advise(
            Route(rejoin, when=f"if {source} has the data that you need"), Route(Run("check"), when="to compare them")
        )
        yield Finding("E1038", ", ".join(non_members), "", problem, fix)


def check_old_data_copies(context: Context) -> Iterator[Finding]:
    """Report copies of old data. They use etcd's disk, and only reset.yml and remove_node.yml delete them."""
    for host, facts in context.found(context.inventory.hosts):
        sizes = facts.etcd_data["copies"] if facts.etcd_data else {}
        if sizes:
            problem = f"a copy from before a restore or rejoin uses {sum(sizes.values())} MiB of disk space"
            fix = f"when you no longer need it, delete it: rm -r {shlex.join(sorted(sizes))}"
            yield Finding("W1039", "old etcd data", "", problem, fix, host)


def check_directory_unchanged(context: Context) -> Iterator[Finding]:
    """Report an external member whose data is not where the inventory says. It keeps its directory."""
    name = "kube_etcd_data_directory"
    for host, facts in context.found(context.inventory.etcd_hosts):
        desired = normalize(context.inventory.text(name, host))
        if facts.etcd_member and (current := facts.etcd_member["directory"]) != desired:
            problem = f"is not applied, because this member has its data in {current}"
            fix = f"set it to {current}; or, on one member at a time, stop etcd, move the data, and run cluster.yml"
            yield Finding("W1043", name, desired, problem, fix, host)


def check_member_name_conflict(context: Context) -> Iterator[Finding]:
    """Check that no healthy etcd member on another machine has a joining host's name. The join would remove it."""
    first = context.first_control_plane()
    if first is None:
        return
    for host, facts in context.found(context.inventory.control_planes):
        member = _find_member(context, first, host)
        if (
            facts.state != COMPLETE
            and facts.addresses
            and member
            and member["healthy"]
            and not _runs_on_host(member, facts)
        ):
            urls = ", ".join(member["peer_urls"])
            problem = f"is already running on another machine ({urls}); joining this host would remove that member"
            fix = "correct ansible_host; to replace that machine, shut it down or use remove_node.yml first"
            yield Finding("E1041", "etcd member", member["name"], problem, fix, host)


HOST_RULES = (
    HostRule("W1040", check_single_etcd_cluster, runs_for=ALL),
    HostRule("W1037", check_replaced_data, runs_for={BUILD}),
    HostRule("E1038", check_rejoin_confirmed, runs_for={BUILD}),
    HostRule("W1039", check_old_data_copies, runs_for={BUILD}),
    HostRule("W1043", check_directory_unchanged, runs_for={BUILD}),
    HostRule("E1041", check_member_name_conflict, runs_for={BUILD}),
)

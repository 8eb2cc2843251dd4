# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The status of each etcd member, and whether the members agree. The queries are in client.py.

Each member reports its own leader, Raft term, revision and member list. IDs are lower-case hexadecimal, as etcdctl
prints them. The gRPC gateway encodes 64-bit integers as decimal strings and omits fields that are zero, false or empty.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TypedDict

from .quorum import NOSPACE, MemberView, find_member, minority_view

# Members respond a few milliseconds apart, so their applied indexes differ by the writes in between (a few hundred
# entries a second in a busy cluster). A member that is further behind has not caught up.
MAX_LAG = 1000

# How etcd prints an alarm among the errors of its status, for example "memberID:1234  alarm:NOSPACE".
_ALARM = re.compile(r"(?:memberID:\s*(\d+)\s*)?alarm:\s*([A-Z]+)")
DIFFERENT_LISTS = "the etcd members do not have the same member list"


class MemberEntry(TypedDict, total=False):
    """A member in the response of /v3/cluster/member/list."""

    ID: str
    name: str
    peerURLs: list[str]
    clientURLs: list[str]
    isLearner: bool


class ResponseHeader(TypedDict, total=False):
    cluster_id: str
    member_id: str
    revision: str


class StatusResponse(TypedDict, total=False):
    """The response of /v3/maintenance/status."""

    header: ResponseHeader
    leader: str
    raftTerm: str
    raftIndex: str
    raftAppliedIndex: str
    version: str
    storageVersion: str
    dbSize: str
    dbSizeInUse: str
    dbSizeQuota: str
    errors: list[str]
    isLearner: bool


class MemberStatus(TypedDict):
    """A member as modules return it. The optional fields are None if the member is unreachable."""

    id: str
    name: str
    peer_urls: list[str]
    client_urls: list[str]
    is_learner: bool
    is_leader: bool
    started: bool
    healthy: bool
    error: str
    alarms: list[str]
    leader: str | None
    revision: int | None
    raft_term: int | None
    raft_index: int | None
    raft_applied_index: int | None
    version: str | None
    storage_version: str | None
    db_size: int | None
    db_size_in_use: int | None
    db_size_quota: int | None


class ClusterStatus(TypedDict):
    """The cluster as modules return it. If ``agreement`` is false, ``reasons`` lists the problems."""

    members: list[MemberStatus]
    agreement: bool
    reasons: list[str]
    leader: str | None
    cluster_id: str | None
    versions: list[str]


def hex_id(value: str | None) -> str:
    """Convert the gateway's decimal ID to hexadecimal; "" if it is missing or 0."""
    number = int(value or 0)
    return format(number, "x") if number else ""


def decimal_id(member_id: str) -> str:
    """Convert a hexadecimal ID to the gateway's decimal form."""
    return str(int(member_id, 16))


@dataclass(frozen=True)
class EndpointStatus:
    """What one member reports about itself and the cluster, like ``etcdctl endpoint status``.

    Sizes are in bytes. ``leader`` is "" without a leader. ``members`` is None for a learner, which serves no list.
    """

    member_id: str
    cluster_id: str
    leader: str
    revision: int
    raft_term: int
    raft_index: int
    applied_index: int
    version: str
    storage_version: str
    db_size: int
    db_size_in_use: int
    db_size_quota: int
    alarms: tuple[tuple[str, str], ...]
    members: tuple[Member, ...] | None
    read_error: str


def parse_members(entries: Sequence[MemberEntry]) -> tuple[Member, ...]:
    """Parse a member list, and sort it by name and peer URL."""
    members = [
        Member(
            member_id=hex_id(entry.get("ID")),
            name=entry.get("name", ""),
            peer_urls=tuple(sorted(entry.get("peerURLs", ()))),
            client_urls=tuple(sorted(entry.get("clientURLs", ()))),
            learner=entry.get("isLearner", False),
            responds=False,
        )
        for entry in entries
    ]
    return tuple(sorted(members, key=lambda member: (member.name, member.peer_urls, member.member_id)))


def parse_status(status: StatusResponse, members: tuple[Member, ...] | None, read_error: str) -> EndpointStatus:
    """Parse a status response. ``read_error`` is why a linearizable read failed, or ""."""
    header = status.get("header", {})
    return EndpointStatus(
        member_id=hex_id(header.get("member_id")),
        cluster_id=hex_id(header.get("cluster_id")),
        leader=hex_id(status.get("leader")),
        revision=int(header.get("revision", 0)),
        raft_term=int(status.get("raftTerm", 0)),
        raft_index=int(status.get("raftIndex", 0)),
        applied_index=int(status.get("raftAppliedIndex", 0)),
        version=status.get("version", ""),
        storage_version=status.get("storageVersion", ""),
        db_size=int(status.get("dbSize", 0)),
        db_size_in_use=int(status.get("dbSizeInUse", 0)),
        db_size_quota=int(status.get("dbSizeQuota", 0)),
        alarms=parse_alarms(status.get("errors", ()), hex_id(header.get("member_id"))),
        members=members,
        read_error=read_error,
    )


def parse_alarms(errors: Sequence[str], responder_id: str) -> tuple[tuple[str, str], ...]:
    """Return the alarms in a status as (member ID, alarm). An alarm without an ID is the responding member's."""
    matches = [_ALARM.search(error) for error in errors]
    return tuple(sorted((hex_id(match.group(1)) or responder_id, match.group(2)) for match in matches if match))


@dataclass(frozen=True)
class Member(MemberView):
    """A member with its endpoint status (``view``), or the error that prevented reading it.

    The name and the client URLs are empty until the member has started once.
    """

    client_urls: tuple[str, ...] = ()
    view: EndpointStatus | None = None
    error: str = ""

    @property
    def started(self) -> bool:
        """Whether it has ever started. A member publishes its name on its first start."""
        return bool(self.name)

    @property
    def leaderless(self) -> bool:
        return self.view is not None and not (self.view.leader or self.responds)

    @property
    def leads(self) -> bool:
        """Whether it reports itself as the leader."""
        return self.view is not None and self.view.leader == self.member_id

    def as_dict(self) -> MemberStatus:
        """The member as modules return it."""
        view = self.view
        return {
            "id": self.member_id,
            "name": self.name,
            "peer_urls": list(self.peer_urls),
            "client_urls": list(self.client_urls),
            "is_learner": self.learner,
            "is_leader": self.leads,
            "started": self.started,
            "healthy": self.healthy,
            "error": self.error,
            "alarms": list(self.alarms),
            "leader": view.leader if view else None,
            "revision": view.revision if view else None,
            "raft_term": view.raft_term if view else None,
            "raft_index": view.raft_index if view else None,
            "raft_applied_index": view.applied_index if view else None,
            "version": view.version if view else None,
            "storage_version": view.storage_version if view else None,
            "db_size": view.db_size if view else None,
            "db_size_in_use": view.db_size_in_use if view else None,
            "db_size_quota": view.db_size_quota if view else None,
        }


@dataclass(frozen=True)
class ClusterView:
    """All members with their status. Without members, ``error`` says why the list could not be read."""

    members: tuple[Member, ...]
    error: str = ""

    @property
    def views(self) -> list[EndpointStatus]:
        """The status of each reachable member."""
        return [member.view for member in self.members if member.view is not None]

    @property
    def leader(self) -> Member | None:
        """The leader according to the members with the latest term. Those with quorum count first."""
        latest = max(self.views, key=lambda view: (not view.read_error, view.raft_term), default=None)
        return next((m for m in self.members if latest and latest.leader == m.member_id), None)

    @property
    def full_member_ids(self) -> list[str]:
        """The IDs with a NOSPACE alarm. An alarm outlives the removal of its member, and still blocks all writes."""
        return sorted({member_id for view in self.views for member_id, alarm in view.alarms if alarm == NOSPACE})

    def ignoring_nospace(self) -> ClusterView:
        """The view in which full members count as healthy. They still vote and replicate."""
        members = (replace(one, alarms=tuple(name for name in one.alarms if name != NOSPACE)) for one in self.members)
        return replace(self, members=tuple(members))

    def find(self, key: str) -> Member | None:
        """Return the member whose ID, name or peer URL is ``key``."""
        return find_member(self.members, key)

    def for_quorum(self) -> list[MemberView]:
        """The members, as input for `quorum.decide`."""
        return list(self.members)

    def as_dict(self) -> ClusterStatus:
        """The cluster as modules return it."""
        problems = disagreements(self)
        leader = self.leader
        return {
            "members": [member.as_dict() for member in self.members],
            "agreement": not problems,
            "reasons": problems,
            "leader": leader.name if leader else None,
            "cluster_id": next((view.cluster_id for view in self.views), None),
            "versions": sorted({view.version for view in self.views}),
        }


def merge(members: Sequence[Member], responses: Mapping[str, EndpointStatus | str]) -> ClusterView:
    """Attach to each listed member its status, or an error message. ``responses`` is keyed by member ID."""
    views = {key: view for key, view in responses.items() if isinstance(view, EndpointStatus)}
    alarms = {pair for view in views.values() for pair in view.alarms}
    merged = []
    for member in members:
        response = responses.get(member.member_id, "it was not queried" if member.started else "it has never started")
        status: EndpointStatus | None = views.get(member.member_id)
        error = status.read_error if status is not None else str(response)
        if status is not None and status.member_id != member.member_id:
            error = f"its client URL is served by member {status.member_id}"
            status = None
        member_alarms = tuple(sorted({alarm for member_id, alarm in alarms if member_id == member.member_id}))
        # A learner serves no reads, so its status is enough.
        responds = status is not None and (member.learner or not status.read_error)
        merged.append(replace(member, view=status, error=error, alarms=member_alarms, responds=responds))
    return ClusterView(tuple(merged))


def disagreements(cluster: ClusterView) -> list[str]:
    """The problems of the cluster, one short sentence each. Empty if all members are healthy and agree."""
    if not cluster.members:
        return [cluster.error or "no etcd member is reachable"]
    has_quorum = any(member.responds and not member.learner for member in cluster.members)
    reasons = [reason for member in cluster.members for reason in _member_problems(member, has_quorum)]
    if minority := minority_view(cluster.members):
        reasons = [minority]
    views = cluster.views
    if not views:
        return reasons
    for field, values in (
        ("cluster ID", {view.cluster_id for view in views}),
        ("leader", {view.leader for view in views}),
        ("Raft term", {str(view.raft_term) for view in views}),
    ):
        if len(values) > 1:
            reported = ", ".join(sorted(value or "none" for value in values))
            reasons.append(f"the etcd members do not agree on the {field}: {reported}")
    if len({view.members for view in views if view.members is not None}) > 1:
        reasons.append(DIFFERENT_LISTS)
    if "" in {view.leader for view in views}:
        reasons.append("an etcd member reports that there is no leader")
    highest_index = max(view.applied_index for view in views)
    for member in cluster.members:
        if member.view is not None and highest_index - member.view.applied_index > MAX_LAG:
            reasons.append(
                f"etcd member {member.label} is {highest_index - member.view.applied_index} Raft entries behind"
            )
    return reasons


def _member_problems(member: Member, has_quorum: bool) -> list[str]:
    problems = [f"etcd member {member.label} has an active {alarm} alarm" for alarm in member.alarms]
    if not member.started:
        problems.append(f"etcd member {member.label} was added but has never started")
    elif member.leaderless and has_quorum:
        problems.append(f"etcd member {member.label} is cut off: it has no leader, while the others have quorum")
    elif not member.responds:
        problems.append(f"etcd member {member.label} is unhealthy: {member.error}")
    if member.learner:
        problems.append(f"etcd member {member.label} is a learner, not a voting member yet")
    return problems


def missing_members(cluster: ClusterView, names: Sequence[str]) -> list[str]:
    """Return a sentence for each of ``names`` that is not a member. Extra members are ignored."""
    present = {member.name for member in cluster.members}
    return [f"{name} is not an etcd member" for name in names if name not in present]


def best_transferee(cluster: ClusterView, leaving: str) -> Member | None:
    """Choose the next leader: the healthy voting member with the highest applied index, other than ``leaving``."""
    candidates = [m for m in cluster.members if m.healthy and not m.learner and m.member_id != leaving]
    return max(candidates, key=lambda m: (m.view.applied_index if m.view else 0, m.name), default=None)


def has_caught_up(cluster: ClusterView, learner: Member) -> bool:
    """Whether a learner has caught up with the leader, to within MAX_LAG entries."""
    leader = cluster.leader
    if learner.view is None or leader is None or leader.view is None:
        return False
    return leader.view.applied_index - learner.view.applied_index <= MAX_LAG

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runtime reconfiguration of etcd, one member at a time. Each step is first checked with `quorum.decide`.

Every operation queries the cluster first, so it is idempotent, and waits for its result. A member is identified by any
of its keys: its ID, its name or a peer URL.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Callable, TypeVar

from .._core.errors import QuorumError
from .._core.waiter import wait_until
from . import client as etcd_client
from . import corruption
from .client import CHECK_LOGS, MEMBER_ADD, MEMBER_PROMOTE, MEMBER_REMOVE, MOVE_LEADER, Gateway
from .members import ClusterView, Member, best_transferee, decimal_id, has_caught_up
from .quorum import LIST_MEMBERS, ControlPlane, Step, decide

State = TypeVar("State")

# etcd errors after which a retry can succeed: members must have been connected for five seconds, a learner must have
# caught up, an election must finish (--strict-reconfig-check, server/etcdserver/errors.go).
TRANSIENT_MESSAGES = (
    "unhealthy cluster",
    "leader changed",
    "no leader",
    "too many learner members",
    "request timed out",
    "server stopped",
    # An earlier attempt was applied, but its response timed out.
    "can only promote a learner member",
    "Peer URLs already exists",
    "member not found",
)
# A member is unreachable, or no suitable member is available at the moment.
TRANSIENT_CODES = ("E2301", "E2306")


@dataclass(frozen=True)
class Change:
    """The steps that were performed (none if nothing had to change), and the resulting cluster status."""

    steps: tuple[str, ...]
    view: ClusterView


@dataclass
class Membership:
    """Changes a cluster's membership. ``timeout`` is in seconds per step. A dry run only checks that steps are safe."""

    gateway: Gateway
    endpoints: Sequence[str]
    timeout: float = 60.0
    dry_run: bool = False
    control_planes: Sequence[ControlPlane] | None = None
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    ignore_nospace: bool = False  # only for the steps that repair a full etcd
    _known_urls: list[str] = field(default_factory=list)

    def observe(self) -> ClusterView:
        """Like `query`, but the result has no members if none responds."""
        view = etcd_client.query_cluster(self.gateway, [*self.endpoints, *self._known_urls])
        return view.ignoring_nospace() if self.ignore_nospace else view

    def query(self) -> ClusterView:
        """The status of every member. Tries the given endpoints first, then members that responded earlier."""
        view = self.observe()
        responding = [url for member in view.members if member.responds for url in member.client_urls]
        self._known_urls = responding or self._known_urls
        if not view.members:
            raise QuorumError("E2301", view.error, CHECK_LOGS)
        return view

    def add_learner(self, name: str, *peer_urls: str) -> Change:
        """Add the member as a learner, unless it is already in the member list."""
        view = self.query()
        existing = view.find(peer_urls[0]) if peer_urls else None
        if existing is not None and existing.name in ("", name):
            return Change((), view)
        self._check_quorum(view, Step("add", name, peer_urls))
        if not self.dry_run:
            request = partial(self._request, MEMBER_ADD, {"peerURLs": list(peer_urls), "isLearner": True}, "")
            self._retry(view, request, lambda current: current.find(peer_urls[0]) is not None)
        return self._result([f"add {name} as a learner"], view)

    def promote(self, *keys: str) -> Change:
        """Promote a learner to a voting member as soon as it has caught up with the leader."""
        view = self.query()
        member = _require_member(view, keys)
        if not member.learner:
            return Change((), view)
        self._check_quorum(view, Step("promote", member.member_id))
        if not self.dry_run:
            member_id = member.member_id
            view = self._wait(partial(self._refresh, view), partial(_lag_problems, learner=member))
            member = _require_member(view, [member_id])  # it has a name now that it has started
            self._retry(
                view,
                partial(self._request, MEMBER_PROMOTE, {"ID": decimal_id(member_id)}, member_id),
                lambda current: any(other.member_id == member_id and not other.learner for other in current.members),
            )
        return self._result([f"promote {member.label}"], view)

    def remove(self, *keys: str) -> Change:
        """Remove every member that has one of these keys, learners first. Leadership is moved off a leader first."""
        view, steps = self.query(), []
        for member in sorted(_matching_members(view, keys), key=lambda other: not other.learner):
            self._check_quorum(view, Step("remove", member.member_id))
            is_corrupt = corruption.CORRUPT in member.alarms
            if is_corrupt:
                corruption.require_agreement(self.gateway, view, member)
            steps += self._transfer_leadership(view, member) if member.leads else []
            steps.append(f"remove {member.label}")
            if self.dry_run:
                view = ClusterView(tuple(other for other in view.members if other != member))
                continue
            if is_corrupt:
                self._remove_with_alarm(view, member.member_id)
            else:
                self._remove(view, member.member_id)
            view = self.query()
        return Change(tuple(steps), view)

    def follow(self, *keys: str) -> Change:
        """Make the member a follower by transferring its leadership, unless it is the only voting member."""
        view = self.query()
        member = _require_member(view, keys)
        voters = [other for other in view.members if not other.learner]
        if not member.leads or voters == [member]:
            return Change((), view)
        return self._result(self._transfer_leadership(view, member), view)

    def wait_until_restart_is_safe(self, key: str) -> None:
        """Wait until etcd keeps its quorum without this member."""

        def blockers(view: ClusterView) -> list[str]:
            decision = decide(view.for_quorum(), Step("restart", key), self.control_planes)
            return [] if decision.allowed else [decision.reason]

        try:
            wait_until(self.query, blockers, self.timeout, "E2307", clock=self.clock, sleep=self.sleep)
        except QuorumError as error:
            fix = error.fix or decide(self.observe().for_quorum(), Step("restart", key), self.control_planes).fix
            raise QuorumError(error.code, error.problem, fix or "run again") from error

    def _request(self, path: str, body: dict[str, object], excluded_id: str, view: ClusterView) -> None:
        """Send a membership change to a voting member other than ``excluded_id``."""
        self.gateway.call(_healthy_url(view, excluded_id), path, body)

    def _remove(self, view: ClusterView, member_id: str) -> None:
        request = partial(self._request, MEMBER_REMOVE, {"ID": decimal_id(member_id)}, member_id)
        self._retry(view, request, lambda current: current.find(member_id) is None)

    def _remove_with_alarm(self, view: ClusterView, member_id: str) -> None:
        """An alarm would outlive its member and block all writes, so it goes first. etcd may raise it again."""
        endpoint = _healthy_url(view, member_id)
        corruption.disarm(self.gateway, endpoint, member_id)
        self._remove(view, member_id)
        corruption.disarm(self.gateway, endpoint, member_id)

    def _transfer_leadership(self, view: ClusterView, member: Member) -> list[str]:
        transferee = _require_transferee(view, member)
        if not self.dry_run:
            request = partial(self._move_leader, member, Counter())
            self._retry(view, request, lambda current: not _transfer_problems(current, member))
            view = self._wait(partial(self._refresh, view), partial(_transfer_problems, member=member))
            transferee = view.leader or transferee
        return [f"move leadership from {member.label} to {transferee.label}"]

    def _move_leader(self, member: Member, attempts: Counter[str], view: ClusterView) -> None:
        """Try the members in turn: after replaying its promotion, etcd 3.6.5 can be a voter that never campaigns."""
        best = _require_transferee(view, member)
        voters = [one for one in view.members if one.healthy and not one.learner and one.member_id != member.member_id]
        target = min([best, *voters], key=lambda one: attempts[one.member_id]).member_id
        attempts[target] += 1
        self.gateway.call(member.client_urls[0], MOVE_LEADER, {"targetID": decimal_id(target)})  # only the leader can

    def _check_quorum(self, view: ClusterView, step: Step) -> None:
        decision = decide(view.for_quorum(), step, self.control_planes)
        if not decision.allowed:
            raise QuorumError("E2307", decision.reason, decision.fix)

    def _retry(
        self, view: ClusterView, request: Callable[[ClusterView], object], is_applied: Callable[[ClusterView], bool]
    ) -> None:
        """Repeat a request until etcd has applied it.

        With a slow disk etcd may reject a change temporarily, drop it, or apply it and respond too late. So check the
        member list before each retry.
        """

        def attempt() -> list[str]:
            nonlocal view
            try:
                request(view)
            except QuorumError as error:
                view = self._refresh(view)
                if is_applied(view):
                    return []
                is_transient = error.code in TRANSIENT_CODES or any(
                    text in error.problem for text in TRANSIENT_MESSAGES
                )
                if not is_transient:
                    raise
                return [error.problem]
            return []

        self._wait(attempt, list)

    def _refresh(self, previous: ClusterView) -> ClusterView:
        """Query the members again. Return ``previous`` if none is reachable now."""
        view = self.observe()
        return view if view.members else previous

    def _wait(self, observe: Callable[[], State], missing: Callable[[State], list[str]]) -> State:
        return wait_until(observe, missing, self.timeout, "E2305", CHECK_LOGS, clock=self.clock, sleep=self.sleep)

    def _result(self, steps: Sequence[str], previous: ClusterView) -> Change:
        return Change(tuple(steps), previous if self.dry_run else self.query())


def _matching_members(view: ClusterView, keys: Sequence[str]) -> list[Member]:
    """All members that have one of these keys. A host may have an old entry and a new one."""
    found = [view.find(key) for key in keys]
    return [member for member in view.members if member in found]


def _require_member(view: ClusterView, keys: Sequence[str]) -> Member:
    found = _matching_members(view, keys)
    if not found:
        raise QuorumError("E2308", f"etcd has no member {' or '.join(keys)}", LIST_MEMBERS)
    return found[0]


def _require_transferee(view: ClusterView, leader: Member) -> Member:
    transferee = best_transferee(view, leader.member_id)
    if transferee is None:
        problem = f"etcd leadership cannot be transferred from {leader.label} because no other voting member is healthy"
        raise QuorumError("E2306", problem, "repair the other members first")
    return transferee


def _healthy_url(view: ClusterView, excluded_id: str) -> str:
    """The client URL of a healthy voting member, else of one that responds, but never of ``excluded_id``."""
    fallback = (m for m in view.members if m.responds and not m.learner and m.member_id != excluded_id)
    member = best_transferee(view, excluded_id) or next(fallback, None)
    if member is None:
        raise QuorumError(
            "E2306",
            "the etcd membership cannot be changed because no other voting member responds",
            "start or repair another member first",
        )
    return member.client_urls[0]


def _lag_problems(view: ClusterView, learner: Member) -> list[str]:
    current = view.find(learner.member_id)
    if current is None:
        return [f"{learner.label} is no longer an etcd member"]
    reason = current.error or "it is still replicating the Raft log"
    return (
        []
        if has_caught_up(view, current)
        else [f"the etcd learner {current.label} has not caught up with the leader: {reason}"]
    )


def _transfer_problems(view: ClusterView, member: Member) -> list[str]:
    leader = view.leader
    if leader is None or leader.member_id == member.member_id:
        return [f"etcd leadership has not moved from {member.label} to another member"]
    return []


def prepare_pod_stop(flags: Mapping[str, str], timeout: float) -> None:
    """Wait until etcd can do without this host's static pod, which has these flags, and move the leadership away."""
    name, endpoints = flags.get("name", ""), flags.get("advertise-client-urls", "").split(",")
    membership = Membership(etcd_client.HttpGateway(etcd_client.Credentials()), endpoints, timeout)
    membership.wait_until_restart_is_safe(name)
    membership.follow(name)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rule that protects etcd's quorum: may this member be added, promoted, removed or restarted now?

The pure function :func:`decide` takes the status of every member and the intended step. It returns a decision with a
message for the user.

``target`` is the number of voting members after the step, and ``quorum = target // 2 + 1``. Voting members that do not
respond or have an alarm count as unhealthy. A member that joins or restarts counts as unhealthy too, except when it
joins a single-member cluster, which could otherwise never grow. A step is allowed if and only if

* the cluster has no learner other than the member that is promoted or removed, and
* a majority of the current voting members responds, because they must commit a membership change, and
* ``target - unhealthy >= quorum``, and
* it does not remove the last voting member, and
* at least one other control plane is fully healthy.

There is one exception: the only voting member may restart. This causes downtime, but loses neither quorum nor data.
Otherwise a single-member cluster could never be reconfigured.

A failed member must be removed before its replacement is added, so adding the name or peer URL of an existing member is
refused.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, TypeVar

from .._core.advice import Advice, HostAction, Route, Run, advise, restore_backup

Action = Literal["add", "promote", "remove", "restart"]

ACTIONS: tuple[Action, ...] = ("add", "promote", "remove", "restart")

LIST_MEMBERS = "check the name as root with etcdctl member list; this needs etcdctl in kube_tools"

NOSPACE = "NOSPACE"
NOSPACE_FIX = advise(Route(Run("defrag"), when="to free space in etcd and clear the NOSPACE alarm"))
RESET_CLUSTER = Route(Run("reset"), when="to delete the whole cluster")
ALREADY_IN_USE_FIX = advise(
    Route(restore_backup(keep_etcd=True), when="to rebuild its lost control planes"), RESET_CLUSTER
)
DATA_NEEDED = "this host cannot be reset: no etcd member reports a quorum, and its data may be needed to regain one"
DATA_NEEDED_FIX = advise(Route(Run("check"), when="to see how to recover etcd"), RESET_CLUSTER)


@dataclass(frozen=True)
class MemberView:
    """One member. ``responds`` means that it served a linearizable read. Without a name it has never started."""

    member_id: str
    name: str
    peer_urls: tuple[str, ...] = ()
    learner: bool = False
    responds: bool = True
    alarms: tuple[str, ...] = ()

    @property
    def healthy(self) -> bool:
        """Whether it responds and has no alarm."""
        return self.responds and not self.alarms

    @property
    def leaderless(self) -> bool:
        """Whether it is reachable, but knows no leader and serves no reads."""
        return False

    @property
    def label(self) -> str:
        """Its name in messages. An unstarted member has no name, so its peer URL is shown."""
        return self.name or "(unstarted, {})".format(", ".join(self.peer_urls) or self.member_id)


MemberT = TypeVar("MemberT", bound=MemberView)


@dataclass(frozen=True)
class ControlPlane:
    """A control plane. ``name`` is its node name and, with stacked etcd, the name of its member."""

    name: str
    healthy: bool


@dataclass(frozen=True)
class Step:
    """An intended step. ``member`` is a member's ID, name or peer URL, or the name of the member to add."""

    action: Action
    member: str
    peer_urls: tuple[str, ...] = ()


@dataclass(frozen=True)
class Decision:
    """Whether a step is allowed, and why. ``voters``, ``quorum`` and ``healthy`` are counts after the step."""

    allowed: bool
    reason: str
    fix: str = ""
    voters: int = 0
    quorum: int = 0
    healthy: int = 0


def majority(voters: int) -> int:
    """The quorum of a cluster with this many voting members."""
    return voters // 2 + 1


def minority_view(members: Sequence[MemberView]) -> str:
    """A sentence if this host reaches only a minority, which cannot tell whether the others have quorum. Else ""."""
    voters = [member for member in members if not member.learner]
    reached, others = ([one.label for one in voters if one.leaderless == side] for side in (True, False))
    if not reached or len(others) < majority(len(voters)) or any(one.responds for one in voters):
        return ""
    return (
        f"etcd has no quorum as seen from this host: {', '.join(reached)} may be cut off from {', '.join(others)}, "
        "whose state is unknown"
    )


def repair_routes(unhealthy: Sequence[str], role: str = "etcd member") -> list[Route]:
    """How to get another healthy host while etcd has quorum. This works for stacked and external etcd."""
    if not unhealthy:
        return [Route(HostAction.ADD_TO_INVENTORY.of("NEW_HOST"), Run("cluster"), when=f"to add another {role}")]
    return [Route(action.of(*unhealthy), Run("cluster")) for action in (HostAction.START, HostAction.REPLACE)]


def find_member(members: Sequence[MemberT], key: str) -> MemberT | None:
    """Return the member whose ID, name or peer URL is ``key``."""
    for member in members:
        if key and (key in (member.member_id, member.name) or key in member.peer_urls):
            return member
    return None


def decide(members: Sequence[MemberView], step: Step, control_planes: Sequence[ControlPlane] | None = None) -> Decision:
    """Apply the quorum rule to ``step``. Without ``control_planes`` only etcd's health is considered."""
    if not members:
        return Decision(False, "the etcd member list is not available.", "use the endpoint of a running member")
    subject = find_member(members, step.member)
    refusal = _check_member_list(members, subject, step)
    if refusal is not None:
        return refusal
    voters = [member for member in members if not member.learner]
    if voters == [subject]:
        return _decide_for_only_voter(voters[0], step)
    if reason := minority_view(voters):
        return Decision(False, f"{reason}.", _repair_advice(voters))
    refusal = _check_current_quorum(voters, step) or _check_control_planes(subject, step, control_planes)
    return refusal or _check_future_quorum(voters, subject, step)


def _check_member_list(members: Sequence[MemberView], subject: MemberView | None, step: Step) -> Decision | None:
    """Refuse a step that does not apply to the member, and any step while the cluster has another learner."""
    if step.action == "add":
        subject = subject or next((m for url in step.peer_urls for m in [find_member(members, url)] if m), None)
        if subject is not None:
            reason = f"{step.member} is already an etcd member ({', '.join(subject.peer_urls) or subject.label})."
            return Decision(False, reason, "remove the old member first, then add its replacement")
    elif subject is None:
        return Decision(False, f"etcd has no member {step.member}.", LIST_MEMBERS)
    elif step.action == "promote" and not subject.learner:
        return Decision(False, f"{subject.label} is already a voting member.", "skip the promotion")
    resolved_id = subject.member_id if subject is not None and step.action in ("promote", "remove") else ""
    other_learners = [member.label for member in members if member.learner and member.member_id != resolved_id]
    if other_learners:
        reason = (
            "an earlier etcd membership change is unfinished, and left a learner (non-voting member): "
            f"{', '.join(other_learners)}."
        )
        down = [member.name or "the learner's host" for member in members if member.learner and not member.responds]
        return Decision(False, reason, advise(*repair_routes(down)) if down else advise(Run("cluster")))
    return None


def _decide_for_only_voter(voter: MemberView, step: Step) -> Decision:
    """The only voting member may be restarted, but not removed."""
    if step.action == "remove":
        reason = f"{voter.label} is the last voting etcd member. Removing it would destroy the cluster."
        return Decision(False, reason, advise(RESET_CLUSTER))
    reason = f"{voter.label} is the only etcd member: etcd is unavailable while it restarts, but no data is lost."
    return Decision(True, reason, voters=1, quorum=1, healthy=0)


def _check_current_quorum(voters: Sequence[MemberView], step: Step) -> Decision | None:
    """A majority of the current voting members must commit a membership change."""
    if step.action == "restart":
        return None
    responding, needed = sum(1 for voter in voters if voter.responds), majority(len(voters))
    if responding >= needed:
        return None
    return Decision(
        False,
        f"etcd has no quorum: {responding} of {len(voters)} voting members respond, but quorum requires {needed}.",
        _repair_advice(voters),
    )


def _check_control_planes(
    subject: MemberView | None, step: Step, control_planes: Sequence[ControlPlane] | None
) -> Decision | None:
    """At least one other control plane must be fully healthy."""
    if control_planes is None:
        return None
    affected = subject.name if subject is not None and step.action in ("remove", "restart") else None
    if any(host.healthy and host.name != affected for host in control_planes):
        return None
    reason = (
        f"no control plane other than {affected} is fully healthy."
        if affected
        else "no control plane is fully healthy."
    )
    others = [host.name for host in control_planes if host.name != affected]
    return Decision(False, reason, advise(*repair_routes(others, "control plane")))


def _check_future_quorum(voters: Sequence[MemberView], subject: MemberView | None, step: Step) -> Decision:
    """Enough voting members must be healthy after the step: ``target - unhealthy >= quorum``."""
    name = subject.label if subject is not None else step.member
    remaining = [voter for voter in voters if not (step.action == "remove" and voter == subject)]
    target, unhealthy = len(remaining), sum(1 for voter in remaining if not voter.healthy)
    if step.action in ("add", "promote"):
        target += 1
        unhealthy += 1 if len(voters) > 1 else 0
    elif step.action == "restart" and subject is not None and subject.healthy:
        unhealthy += 1
    quorum, healthy = majority(target), target - unhealthy
    counts = f"{healthy} of {target} voting members would be healthy, and quorum requires {quorum}"
    verb = {"add": "adding", "promote": "promoting", "remove": "removing", "restart": "restarting"}[step.action]
    if healthy >= quorum:
        return Decision(True, f"{verb} {name} is safe: {counts}.", "", target, quorum, healthy)
    unhealthy_labels = _unhealthy_labels([voter for voter in remaining if voter != subject])
    detail = f" (unhealthy: {unhealthy_labels})" if unhealthy_labels else ""
    fix = _repair_advice(voters)
    return Decision(False, f"{verb} {name} would risk etcd's quorum: {counts}{detail}.", fix, target, quorum, healthy)


def _repair_advice(voters: Sequence[MemberView]) -> Advice:
    """How to regain fault tolerance. One host cannot tell lost quorum from a partition, so it advises no restore."""
    down = [voter.label for voter in voters if not voter.responds]
    if len(voters) - len(down) < majority(len(voters)):
        return advise(
            Route(HostAction.START.of(*down), when="if they are down or partitioned"),
            Route(Run("check"), when="to see whether etcd has quorum elsewhere, and how to recover it"),
        )
    if any(NOSPACE in voter.alarms for voter in voters):
        return NOSPACE_FIX
    return advise(*repair_routes([voter.label for voter in voters if not voter.healthy]))


def _unhealthy_labels(members: Sequence[MemberView]) -> str:
    return ", ".join(
        "{} ({})".format(m.label, ", ".join(m.alarms) if m.alarms and m.responds else "not responding")
        for m in members
        if not m.healthy
    )

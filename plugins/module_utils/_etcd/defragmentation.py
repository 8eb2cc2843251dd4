# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compact etcd, defragment one member at a time, and clear the NOSPACE alarm.

A member that is being defragmented serves no clients, but keeps voting. So unlike a restart, this is safe with two
members.
"""

from __future__ import annotations

import contextlib
from dataclasses import replace

from .._core import progress
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from . import quota
from .client import ALARM, CHECK_LOGS, COMPACT, DEFRAGMENT, LEASE_GRANT, current_revision
from .members import ClusterView, EndpointStatus, Member, decimal_id, disagreements
from .membership import Membership
from .quorum import LIST_MEMBERS, NOSPACE, Step, decide

# Defragmentation is worth blocking a member only if it frees this much.
MIN_UNUSED_BYTES, MIN_UNUSED_PERCENT = 8 * quota.MIB, 10

FREE_SPACE_FIX = (
    "raise kube_etcd_quota_mib, or delete the objects that fill etcd"
    " (kubectl get --raw /metrics | grep apiserver_resource_objects); then run defrag.yml"
)

# kubeadm's liveness probe restarts a member that serves no reads for about two minutes. With this much data, that
# takes a disk below 20 MiB/s.
SLOW_BYTES, SLOW_SECONDS = 2048 * quota.MIB, 80
PROBE_FIX = "with stacked etcd, raise the failureThreshold of its liveness probe (docs/etcd.md#large-databases)"


def is_fragmented(status: EndpointStatus) -> bool:
    return status.db_size - status.db_size_in_use >= max(MIN_UNUSED_BYTES, status.db_size * MIN_UNUSED_PERCENT / 100)


def leader_last(view: ClusterView) -> list[Member]:
    """The voting members that respond, in the order that needs only one leadership transfer."""
    return sorted((one for one in view.members if one.responds and not one.learner), key=lambda one: one.leads)


def blockers(view: ClusterView) -> list[str]:
    """Why no member may be defragmented now.

    A full etcd only needs quorum: it accepts no writes anyway, and a failed member cannot be replaced until it does.
    """
    view = view.ignoring_nospace()
    if view.full_member_ids and leader_last(view) and not any(member.alarms for member in view.members):
        view = ClusterView(tuple(leader_last(view)))
    return disagreements(view)


def below_quota(view: ClusterView, desired: int) -> list[Member]:
    """The members of a full etcd that have a lower quota than desired, and that the quorum rule allows to restart."""
    members = view.ignoring_nospace().for_quorum()
    return [
        one
        for one in (leader_last(view) if view.full_member_ids else ())
        if one.view
        and quota.is_lower(one.view.db_size_quota, desired)
        and decide(members, Step("restart", one.member_id)).allowed
    ]


class Defragmenter:
    """The steps of a defragmentation. In a dry run of `membership` they change nothing."""

    def __init__(self, membership: Membership) -> None:
        self._membership = replace(membership, ignore_nospace=True)
        self._gateway, self._dry_run = membership.gateway, membership.dry_run

    def wait(self, member_id: str = "") -> ClusterView:
        """Wait until a member may be defragmented. The given member must respond, even if etcd is full."""

        def problems(view: ClusterView) -> list[str]:
            member = view.find(member_id)
            return disagreements(view) if member and not member.responds else blockers(view)

        etcd = self._membership
        timeout = 0 if self._dry_run else etcd.timeout
        return wait_until(etcd.observe, problems, timeout, "E2307", CHECK_LOGS, 0.5, etcd.clock, etcd.sleep)

    def compact(self) -> ClusterView:
        """Discard all old revisions, and return the resulting status."""
        view = self.wait()
        if self._dry_run:
            return view
        endpoints = [member.client_urls[0] for member in leader_last(view)]
        progress.report("Compacting etcd")
        revision = current_revision(self._gateway, endpoints[0])
        for endpoint in endpoints:
            self._compact(endpoint, revision)
            # The size in use is only updated by the next commit. Repeating the compaction forces that commit.
            with contextlib.suppress(QuorumError):  # etcd may be full
                self._write(endpoint)
            self._compact(endpoint, revision)
        return self.wait()

    def defragment(self, key: str) -> list[str]:
        """Defragment the member with this name or ID as a follower, and wait until it has caught up."""
        member = self.wait(key).find(key)
        if member is None:
            raise QuorumError("E2308", f"etcd has no member {key}", LIST_MEMBERS)
        steps = [*self._membership.follow(key).steps, f"defragment the etcd member {member.label}"]
        if not self._dry_run:
            self._defragment(member)
            self.wait(key)
        return steps

    def disarm(self) -> list[str]:
        """Clear the NOSPACE alarms, and verify that every member accepts a write."""
        view = self.wait()
        steps = ["clear the NOSPACE alarm"] if view.full_member_ids else []
        if self._dry_run or not steps:
            return steps
        members = leader_last(view)
        _require_space(view)
        for member_id in view.full_member_ids:
            request = {"action": "DEACTIVATE", "memberID": decimal_id(member_id), "alarm": NOSPACE}
            self._gateway.call(members[0].client_urls[0], ALARM, request)
        for member in members:
            try:
                self._write(member.client_urls[0])
            except QuorumError as error:
                if "database space exceeded" not in error.problem:
                    raise
                raise QuorumError("E2840", f"the etcd member {member.label} is still full", FREE_SPACE_FIX) from error
        _require_space(self._membership.observe())  # the writes that clients retry may fill it at once
        if skipped := [member.label for member in view.members if member not in members]:
            problem = f"etcd accepts writes again, but unavailable members were not defragmented: {', '.join(skipped)}"
            raise QuorumError("E2841", problem, "start or replace them, then run defrag.yml again")
        return steps

    def _defragment(self, member: Member) -> None:
        size = member.view.db_size_in_use // quota.MIB if member.view else 0
        progress.report(f"Defragmenting {size} MiB on the etcd member {member.label}")
        start = self._membership.clock()
        try:
            self._gateway.call(member.client_urls[0], DEFRAGMENT, {})
        except QuorumError as error:
            seconds = self._membership.clock() - start
            if seconds < SLOW_SECONDS:
                raise
            problem = f"defragmenting {size} MiB on {member.label} failed after {seconds:.0f} s: {error.problem}"
            raise QuorumError(error.code, problem, f"check whether the member was restarted; {PROBE_FIX}") from error

    def _compact(self, endpoint: str, revision: int) -> None:
        """Returns when this member has deleted the old revisions, even if another request started the compaction."""
        try:
            self._gateway.call(endpoint, COMPACT, {"revision": revision, "physical": True})
        except QuorumError as error:
            if "has been compacted" not in error.problem:
                raise

    def _write(self, endpoint: str) -> None:
        """A write that counts against the quota, touches no key and expires by itself."""
        self._gateway.call(endpoint, LEASE_GRANT, {"TTL": 5})


def _require_space(view: ClusterView) -> None:
    for member in leader_last(view):
        if member.view and not quota.fits(member.view.db_size, member.view.db_size_quota):
            size, limit = member.view.db_size // quota.MIB, member.view.db_size_quota // quota.MIB
            problem = f"the etcd member {member.label} still uses {size} MiB of its {limit} MiB quota"
            raise QuorumError("E2840", problem, FREE_SPACE_FIX)

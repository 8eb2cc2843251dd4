# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the hosts whose journal does not fit the cluster, because they missed a restore or a part of a rotation."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from .._core.advice import Advice, HostAction, Route, Run, Step, advise
from . import stages
from .stages import Journal


@dataclass(frozen=True)
class Journals:
    """`by_host` has all hosts that responded. `unjoined` ones wait for cluster.yml; `unhealthy` ones may be down."""

    etcd_hosts: Sequence[str]
    control_planes: Sequence[str]
    workers: Sequence[str]
    by_host: Mapping[str, Journal | None]
    unjoined: Collection[str]
    unhealthy: Collection[str]

    def stale(self) -> dict[str, str]:
        """What is wrong, by host. The majority of the working control planes decides whether there is a rotation."""
        joined = {host: journal for host, journal in self.by_host.items() if host not in self.unjoined}
        servers = [host for host in self.control_planes if host in joined]
        voters = [host for host in servers if host not in self.unhealthy] or servers
        votes = [journal for host in voters if (journal := joined[host])]
        midway = {host: journal for host, journal in self.by_host.items() if journal and journal.is_midway}
        if not (voters and midway):
            return {}
        users = stages.participants(
            [*votes, *midway.values()][0].names, self.etcd_hosts, self.control_planes, self.workers
        )
        margins = [sum(1 if joined[host] else -1 for host in hosts if host in joined) for hosts in (voters, users)]
        if margins < [0, 0]:  # the other hosts break a tie
            return dict.fromkeys(midway, "is in a key rotation that has ended on the control planes")
        ids = [journal.rotation_id for journal in votes]
        current = max(votes, key=lambda one: (ids.count(one.rotation_id), stages.STAGES.index(one.finished)))
        if not any(journal.rotation_id == current.rotation_id for journal in midway.values()):
            return dict.fromkeys(midway, "is in another key rotation than the control planes")
        hosts = [host for host in self.by_host if (host in joined if host in users else host in midway)]
        return {host: problem for host in hosts if (problem := _mismatch(self.by_host[host], current))}

    def advice(self, hosts: Collection[str]) -> Advice:
        """How to join stale hosts again. reset.yml refuses etcd members, so servers are replaced instead."""
        servers = [host for host in hosts if host in (*self.etcd_hosts, *self.control_planes)]
        workers = [host for host in hosts if host not in servers]
        steps: list[Step] = [HostAction.REPLACE.of(*servers)] if servers else []
        steps += [Run("reset", limit=",".join(workers))] if workers else []
        return advise(Route(*steps, Run("cluster")))


def _mismatch(journal: Journal | None, current: Journal) -> str:
    if journal is None or journal.rotation_id != current.rotation_id:
        return "lacks the keys of the current rotation"
    if journal.abandoned == current.abandoned and not stages.is_at_least(journal.next_stage, current.finished):
        return f"has missed the stage '{journal.next_stage}' of the key rotation"
    return ""

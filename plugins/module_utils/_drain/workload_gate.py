# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Holds a rollout until the nodes that it has disturbed provide again what they did before.

A step that can stop a node's pods, or make them unready, is admitted, records the node, and waits afterwards.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from typing import cast

from .._api import nodes, pods, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Node, condition
from .._api.workloads import Owner
from .._core import progress
from .._core.advice import Run, advise
from .._core.errors import QuorumError
from . import controller_manager, node_record, replicated_volumes, shortfalls, volumes
from .eviction import MAINTENANCE, RUN, Cordon
from .node_record import RECORD, Record
from .shortfalls import Shortfall

#: Storage may take this long to rebuild a replica without a visible sign of progress.
RECOVERY_SECONDS = 3600
LONGEST_PAUSE = 8.0
#: Each pause is this share of the time waited so far, so that a short wait ends promptly.
PAUSE_SHARE = 0.1
#: The time that a restarted kubelet gets to report that its pods are no longer ready.
REPORT_SECONDS = 5.0
#: After an uncordon, the time that the scheduler and operators get to bring a node's pods back.
SCHEDULING_SECONDS = 30.0
_OVERRIDE = "set kube_allow_workload_downtime=true"


@dataclass
class WorkloadGate:
    """`timeout` is the time allowed without progress. Appends to `warnings`."""

    kubectl: Kubectl
    timeout: float
    allow_downtime: bool
    warnings: list[str]
    clock: Callable[[], float]
    sleep: Callable[[float], None]

    def admit(self, batch: Sequence[str], wait: bool = True) -> None:
        """Return when these nodes may be disturbed. Nodes that are down, or drained already, are never held up."""
        recorded = self._recorded()
        drained = {_name(node) for node in recorded if Cordon.of(node).purpose}
        others = [node for node in recorded if _name(node) not in batch]
        in_service = self._ready(name for name in batch if name not in drained) if others else []
        if in_service:
            out = [node for node in others if Cordon.of(node).purpose or not nodes.is_ready(node)]
            self._protect_last_members(in_service, out)
            if wait and not self.allow_downtime:
                self.wait(skipped=batch)

    def record(self, batch: Sequence[str]) -> None:
        """Record nodes that keep their pods."""
        for node in self._ready(batch):
            self.store(node, replace(node_record.take(self.kubectl, node), is_drained=False))

    def store(self, node: Node, record: Record, without: Collection[Owner] = ()) -> None:
        """Add to the node's record. Higher counts from an interrupted run are kept."""
        merged = Record.of(node).merged(record)
        merged = merged.only(item for item in merged.needs if item not in without)
        if any(merged.needs.values()) or Record.of(node).needs:
            merged.store(self.kubectl, _name(node))

    def hand_over(self, node: Node) -> None:
        """Before a Node is deleted, leave its volumes to two others, because no node waits for its own record."""
        record = Record.of(node)
        record = record.only(filter(replicated_volumes.is_volume, record.needs))
        others = (one for one in self.kubectl.nodes() if _name(one) != _name(node)) if record.needs else ()
        for heir in [one for one in others if nodes.is_ready(one) and not Cordon.of(one).unschedulable][:2]:
            self.store(heir, record)

    def wait(self, finished: Collection[str] = (), skipped: Collection[str] = (), leaving: str = "") -> None:
        """Wait for the records of all nodes that are back in service, and remove them.

        Those `finished` count even if they are in maintenance or down. `leaving` was drained and does not return yet.
        """
        recorded = self._recorded()
        purposes = {_name(node): Cordon.of(node).purpose for node in recorded}
        due = [
            node
            for node, (name, purpose) in zip(recorded, purposes.items())
            if (nodes.is_ready(node) or name in finished) and name not in skipped
            if name == leaving or not purpose or (purpose != RUN and name in finished)
        ]
        if not due:
            return
        missing, excused = self._poll(due, [node for node in recorded if Cordon.of(node).unschedulable], leaving)
        if missing:
            self._stop(", ".join(map(_name, due)), missing)
        for node in due:
            self._replace(node, self._outstanding(Record.of(node), excused) if purposes[_name(node)] else Record())

    def _outstanding(self, record: Record, excused: Collection[Owner]) -> Record:
        """What a cordoned node has yet to give back, without the workloads and budgets that do not need it."""
        unmet = {*excused, *(one.item for one in shortfalls.of_redundancy(self.kubectl, record))}
        can_move = (item for item, count in record.needs.items() if count and item not in unmet)
        moved = {item for item in can_move if node_record.is_workload(item) or node_record.is_budget(item)}
        return record.only(item for item in record.needs if item not in moved)

    def _poll(self, due: Sequence[Node], out: Sequence[Node], leaving: str) -> tuple[list[Shortfall], set[Owner]]:
        """What did not recover in time, and the workloads that have to wait for a node that is `out`."""
        records = {_name(node): Record.of(node) for node in due}
        total, started = reduce(Record.merged, records.values()), self.clock()
        # An application is complete only when the last node that has a share in it returns.
        shared = {item for node in out for item, count in Record.of(node).needs.items() if count}
        redundancy = total.only(item for item in total.needs if item not in shared or not total.needs[item])
        patience = 0 if all(node in out for node in due) else SCHEDULING_SECONDS
        if not total.is_drained:
            self.sleep(REPORT_SECONDS)
        # Without a controller manager, a workload's status still counts the evicted pods.
        trust_status = all(map(node_record.is_local, total.needs)) or controller_manager.wait_for_leader(
            self.kubectl, self.timeout, self.clock, self.sleep
        )
        needs, deadline, fewest, excused = total.needs, 0.0, math.inf, set()
        while True:
            missing = []
            for one in shortfalls.of_workloads(self.kubectl, needs, trust_status):
                may_wait_for_node = one.item in shared and self.clock() - started >= patience
                if may_wait_for_node and self._needs_its_node(one, bool(leaving)):
                    self.warnings.append(f"W2509 {one.text} while a node is cordoned.")
                    excused.add(one.item)
                else:
                    missing.append(one)
            needs = {one.item: needs[one.item] for one in missing}
            for name in records.keys() - {leaving}:
                missing += shortfalls.of_node(self.kubectl, name, records[name])
            missing += shortfalls.of_redundancy(self.kubectl, redundancy)
            if (amount := sum(one.amount for one in missing)) < fewest:
                # A short drain timeout says nothing about the time that pods need to start.
                fewest, deadline = amount, self.clock() + max(self.timeout, pods.STARTUP_SECONDS)
            if not missing or self.clock() >= deadline:
                return missing, excused
            progress.report(f"Waiting: {'; '.join([self._explain(missing[0]), *(one.text for one in missing[1:])])}")
            self.sleep(min(max(1.0, PAUSE_SHARE * (self.clock() - started)), LONGEST_PAUSE))

    def _needs_its_node(self, shortfall: Shortfall, needs_capacity: bool) -> bool:
        """Whether the scheduler finds no other node, or an operator without a replica count creates no other pod."""
        unschedulable = starting = 0
        for pod in workloads.pods(self.kubectl, shortfall.item):
            scheduled = condition(pod.get("status"), "PodScheduled")
            is_full = any(text in scheduled.get("message", "") for text in ("Insufficient", "Too many pods"))
            # The scheduler checks resources first, so a full node hides a conflict with a local volume.
            lacks_capacity = needs_capacity and is_full and not any(volumes.claims(pod))
            if scheduled.get("reason") == "Unschedulable" and not lacks_capacity:
                unschedulable += 1
            elif not pods.is_ready(pod) and not pods.is_finished(pod):
                starting += 1
        if starting:
            return unschedulable >= shortfall.amount
        return bool(unschedulable) or workloads.replicas(self.kubectl, shortfall.item) is None

    def _protect_last_members(self, batch: Sequence[Node], out: Sequence[Node]) -> None:
        """Waiting would not help: this run holds the cluster lock, without which no node returns to service."""
        own = [node_record.take(self.kubectl, node) for node in batch] if out else []
        applications = {one for record in own for item in record.needs for one in record.applications(item)}
        for node in out:
            record = Record.of(node)
            record = record.only(item for item in record.needs if record.applications(item) & applications)
            missing = [*shortfalls.of_workloads(self.kubectl, record.needs)]
            if missing := missing + list(shortfalls.of_redundancy(self.kubectl, record)):
                listed = "; ".join(progress.summarize([one.text for one in missing], "unready-workloads"))
                problem = (
                    f"{', '.join(map(_name, batch))} shares an application with {_name(node)}, which is out of service"
                )
                fix = "bring that node back, or remove it with remove_node.yml"
                if Cordon.of(node).purpose == MAINTENANCE:
                    end = advise(Run("maintenance", {"kube_maintenance_hosts": "HOST"}, tags="end"))
                    fix = f"finish the work on that node, and {end}"
                self._refuse(f"{problem}: {listed}", f"{fix}; or {_OVERRIDE}")

    def _stop(self, disturbed: str, missing: Sequence[Shortfall]) -> None:
        listed = "; ".join(progress.summarize(list(map(self._explain, missing)), "unready-workloads"))
        fix = f"repair or scale down these workloads, then run again; or {_OVERRIDE}"
        problem = f"workloads did not recover from the work on {disturbed}"
        if all(replicated_volumes.is_volume(one.item) for one in missing):  # their node may have been removed
            problem = "volumes have not rebuilt their replicas"
            fix = f"add a node or disk for them, or lower their number of replicas, then run again; or {_OVERRIDE}"
        self._refuse(f"{problem}: {listed}", fix)

    def _refuse(self, problem: str, fix: str) -> None:
        if not self.allow_downtime:
            raise QuorumError("E2508", problem, fix)
        self.warnings.append(f"W2509 {problem}.")

    def _explain(self, shortfall: Shortfall) -> str:
        return shortfall.text + (f" ({self._cause(shortfall.item)})" if node_record.is_workload(shortfall.item) else "")

    def _cause(self, owner: Owner) -> str:
        for pod in workloads.pods(self.kubectl, owner):
            if pods.is_terminating(pod):
                return f"{pod['metadata']['name']} is still terminating"
            if not pods.is_ready(pod) and not pods.is_finished(pod):
                return f"{pod['metadata']['name']}: {pods.reason(pod.get('status') or {}) or 'not ready'}"
        return f"no pod was created; see kubectl -n {owner.namespace} events"

    def _replace(self, node: Node, record: Record) -> None:
        """The wait of a killed run goes on, and must not remove what a later run has recorded."""
        current = self.kubectl.node(_name(node))
        if current and (Record.of(current), Cordon.of(current)) == (Record.of(node), Cordon.of(node)):
            try:
                record.store(self.kubectl, _name(node))
            except QuorumError:
                if self.kubectl.node(_name(node)):  # else it has just been deleted
                    raise

    def _recorded(self) -> list[Node]:
        return list(cast(Iterator[Node], self.kubectl.each("/api/v1/nodes", RECORD)))

    def _ready(self, names: Iterable[str]) -> list[Node]:
        return [node for node in map(self.kubectl.node, names) if node and nodes.is_ready(node)]


def _name(node: Node) -> str:
    return node["metadata"]["name"]

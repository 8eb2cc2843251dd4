# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Predicts which workloads lose all their ready pods in a rollout, and which Jobs it interrupts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .._api import nodes, workloads
from .._api.pods import is_terminating, node_name
from .._api.schema import Node, Pod, PodDisruptionBudget
from .._api.workloads import Owner
from .eviction import RUN, Cordon
from .placement import Constraints, Placement


class _Risk(NamedTuple):
    """The batch that has all of a workload's ready pods so far, and the constraints of one of them."""

    batch: Sequence[str]
    constraints: Constraints
    is_paced: bool


class Forecast:
    """Takes all pods of the cluster one at a time. The nodes of each of the `batches` are out of service together."""

    def __init__(self, placement: Placement, node_objects: Sequence[Node], batches: Sequence[Sequence[str]]) -> None:
        self._placement = placement
        schedulable = (one for one in node_objects if nodes.is_ready(one) and not Cordon.of(one).unschedulable)
        # A resumed run starts with the nodes that it had taken out of service.
        self._available = [*schedulable, *(one for one in node_objects if Cordon.of(one).purpose == RUN)]
        self._batch_of = {name: batch for batch in batches for name in batch}
        self._ready: Counter[Owner] = Counter()
        self._at_risk: dict[Owner, _Risk] = {}
        self._jobs: set[Owner] = set()

    def add(self, pod: Pod, budgets: Sequence[PodDisruptionBudget]) -> None:
        """`budgets` are those that the pod's eviction respects."""
        batch = self._batch_of.get(node_name(pod))
        statuses = [status for one in budgets if (status := one.get("status") or {}).get("desiredHealthy")]
        if workloads.runs_to_completion(pod) and (job := workloads.of(pod)):
            is_running = pod["status"].get("phase") == "Running" and not is_terminating(pod)
            if batch and is_running and (job.kind == "Job" or not statuses):  # else an operator moves its work
                self._jobs.add(job)
            return
        if not workloads.is_serving(pod):
            return
        owner = workloads.of(pod) or Owner("", "Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
        if batch and not self._ready[owner]:
            # A budget moves its pods one after the other, even if each has an owner of its own.
            self._at_risk[owner] = _Risk(batch, Constraints.of(pod), any(one["currentHealthy"] > 1 for one in statuses))
        elif owner in self._at_risk and self._at_risk[owner].batch is not batch:
            del self._at_risk[owner]
        self._ready[owner] += 1

    def lines(self) -> Iterator[str]:
        for owner, risk in sorted(self._at_risk.items()):
            count = self._ready[owner]
            if not risk.is_paced:
                subject = "its only ready pod is" if count == 1 else f"all its {count} ready pods are"
                yield f"downtime: {owner}: {subject} on {', '.join(risk.batch)}{self._obstacle(owner, risk)}"
        for job in sorted(self._jobs):
            yield f"interrupted: {job}: stopping a running pod may count as a failure"

    def _obstacle(self, owner: Owner, risk: _Risk) -> str:
        if owner.kind == "Pod":
            return ", and no controller recreates it"
        others = [node for node in self._available if node["metadata"]["name"] not in risk.batch]
        why = self._placement.obstacle(risk.constraints, others) if others else "no other node is available"
        return f", and {why}" if why else ""

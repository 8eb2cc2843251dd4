# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Predicts which workloads lose all their ready pods in a rollout, and which Jobs it interrupts.

Capacity and pod affinity are not considered.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple, cast

from .._api import nodes, workloads
from .._api.kubectl import Kubectl
from .._api.pods import is_terminating, node_name
from .._api.schema import Node, NodeSelector, Pod, PodSpec
from .._api.workloads import Owner
from .._core.module import Json
from . import volumes


class _Placement(NamedTuple):
    """The batch that has all of a workload's ready pods so far, and the constraints of one of them."""

    batch: Sequence[str]
    spec: PodSpec
    claims: tuple[str, ...]
    has_budget: bool


class Forecast:
    """Takes all pods of the cluster one at a time. The nodes of each of the `batches` are out of service together."""

    def __init__(self, kubectl: Kubectl, node_objects: Sequence[Node], batches: Sequence[Sequence[str]]) -> None:
        self._kubectl = kubectl
        self._available = [one for one in node_objects if nodes.is_ready(one) and not one["spec"].get("unschedulable")]
        self._batch_of = {name: batch for batch in batches for name in batch}
        self._ready: Counter[Owner] = Counter()
        self._at_risk: dict[Owner, _Placement] = {}
        self._jobs: set[Owner] = set()

    def add(self, pod: Pod, has_budget: bool) -> None:
        batch = self._batch_of.get(node_name(pod))
        if workloads.runs_to_completion(pod) and (job := workloads.of(pod)):
            if batch and pod["status"].get("phase") == "Running" and not is_terminating(pod):
                self._jobs.add(job)
            return
        if not workloads.is_serving(pod):
            return
        owner = workloads.of(pod) or Owner("", "Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
        if batch and not self._ready[owner]:
            spec = {key: one for key, one in pod["spec"].items() if key in ("nodeSelector", "affinity", "tolerations")}
            self._at_risk[owner] = _Placement(batch, cast(PodSpec, spec), tuple(volumes.claims(pod)), has_budget)
        elif owner in self._at_risk and self._at_risk[owner].batch is not batch:
            del self._at_risk[owner]
        self._ready[owner] += 1

    def lines(self) -> Iterator[str]:
        for owner, placement in sorted(self._at_risk.items()):
            count = self._ready[owner]
            if count == 1 or not placement.has_budget:  # a budget moves the pods one after the other
                subject = "its only ready pod is" if count == 1 else f"all its {count} ready pods are"
                yield f"downtime: {owner}: {subject} on {', '.join(placement.batch)}{self._obstacle(owner, placement)}"
        for job in sorted(self._jobs):
            yield f"interrupted: {job}: stopping a running pod may count as a failure"

    def _obstacle(self, owner: Owner, placement: _Placement) -> str:
        if owner.kind == "Pod":
            return ", and no controller recreates it"
        others = [node for node in self._available if node["metadata"]["name"] not in placement.batch]
        for claim in placement.claims:
            required = self._volume_affinity.get((owner.namespace, claim), {})
            spec: PodSpec = {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}}
            if required and not any(nodes.selects(spec, node) for node in others):
                return f", and no other node can mount its volume {claim}"
        if any(nodes.selects(placement.spec, node) and _tolerates(placement.spec, node) for node in others):
            return ""
        return ", and no other available node matches its node selection and tolerations"

    @cached_property
    def _volume_affinity(self) -> dict[tuple[str, str], NodeSelector]:
        """By the namespace and name of the claim."""
        return {
            (spec["claimRef"]["namespace"], spec["claimRef"]["name"]): spec["nodeAffinity"]["required"]
            for volume in self._kubectl.each("/api/v1/persistentvolumes")
            if "nodeAffinity" in (spec := volume["spec"]) and volume["status"].get("phase") == "Bound"
        }


def _tolerates(spec: PodSpec, node: Node) -> bool:
    return all(
        any(
            one.get("key") in (None, taint["key"])
            and one.get("effect") in (None, taint["effect"])
            and (one.get("operator") == "Exists" or one.get("value") == taint.get("value"))
            for one in cast(list[Json], spec.get("tolerations") or [])
        )
        for taint in node["spec"].get("taints") or ()
        if taint["effect"] != "PreferNoSchedule"
    )

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Stops a rollout until the workloads of a drained node have as many ready pods as before.

The counts are stored on the Node before the first eviction, and removed when they are met. Otherwise a repeated run
would take the workloads that it broke for workloads that were broken already, and drain the next node.
"""

from __future__ import annotations

import json
import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import cast

from .._api import nodes, pods, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Node, Pod, condition
from .._api.workloads import Owner
from .._core import progress
from .._core.errors import QuorumError
from . import controller_manager, volumes
from .eviction import RUN, Cordon

#: The annotation with the counts, and the label by which such Nodes are listed.
RECORD = "quorum.kubernetes/evicted-workloads"
LONGEST_PAUSE = 8.0
CRASH_LOOP_SECONDS = 60


@dataclass
class WorkloadGate:
    """`timeout` is the time allowed without another ready pod. Appends to `warnings`."""

    kubectl: Kubectl
    timeout: float
    allow_downtime: bool
    warnings: list[str]
    clock: Callable[[], float]
    sleep: Callable[[float], None]

    def record(self, node: Node, evicted: Iterable[Pod]) -> None:
        """Store the ready counts of these pods' workloads. Higher counts from an interrupted drain are kept."""
        counts = _stored(node)
        for owner, here in Counter(map(workloads.of, filter(_must_return, evicted))).items():
            if owner:
                counts[owner] = max(here, counts.get(owner, 0), workloads.counts(self.kubectl, owner).ready)
        if counts:
            self._store(node, counts)

    def wait(self, leaving: str = "") -> None:
        """Wait for the workloads of all nodes whose turn has ended. `leaving` was drained and does not return yet."""
        recorded = list(cast("Iterable[Node]", self.kubectl.each("/api/v1/nodes", RECORD)))
        cordons = {node["metadata"]["name"]: Cordon.of(node) for node in recorded}
        is_node_out = any(cordon.unschedulable for cordon in cordons.values())
        due = [
            node
            for node, (name, cordon) in zip(recorded, cordons.items())
            if nodes.is_ready(node) and (name == leaving or cordon.purpose != RUN)
        ]
        if not due:
            return
        needed: dict[Owner, int] = {}
        for node in due:
            needed.update({owner: max(count, needed.get(owner, 0)) for owner, count in _stored(node).items()})
        if missing := self._poll(needed, is_node_out, bool(leaving)):
            self._stop(", ".join(node["metadata"]["name"] for node in due), missing)
        for node in due:
            try:
                self._store(node, {})
            except QuorumError:
                if self.kubectl.node(node["metadata"]["name"]):  # else it was deleted during the wait
                    raise

    def _poll(self, needed: dict[Owner, int], is_node_out: bool, needs_capacity: bool) -> dict[Owner, str]:
        """The workloads that did not recover in time, with their counts."""
        # Without a controller manager, a workload's status still counts the evicted pods.
        trust_status = controller_manager.wait_for_leader(self.kubectl, self.timeout, self.clock, self.sleep)
        deadline, pause, fewest = 0.0, 1.0, sum(needed.values()) + 1
        while True:
            missing, shortfall = {}, 0
            for owner, before in needed.items():
                ready, desired = workloads.counts(self.kubectl, owner, trust_status)
                target = before if desired is None else min(before, desired)
                if ready >= target:
                    continue
                if is_node_out and self._needs_its_node(owner, desired, needs_capacity):
                    self.warnings.append(f"W2509 {owner} has {ready} of {target} pods ready while a node is cordoned.")
                    continue
                missing[owner] = f"{owner} has {ready} of {target} pods ready"
                shortfall += target - ready
            if shortfall < fewest:
                # A short drain timeout says nothing about the time that pods need to start.
                fewest, deadline = shortfall, self.clock() + max(self.timeout, pods.STARTUP_SECONDS)
            if not missing or self.clock() >= deadline:
                return missing
            progress.report(f"Waiting for workloads: {'; '.join(missing.values())}")
            self.sleep(pause)
            needed, pause = {owner: needed[owner] for owner in missing}, min(pause * 1.5, LONGEST_PAUSE)

    def _needs_its_node(self, owner: Owner, desired: int | None, needs_capacity: bool) -> bool:
        """Whether the scheduler finds no other node, or an operator without a replica count creates no other pod."""
        is_starting = False
        for pod in workloads.pods(self.kubectl, owner):
            scheduled = condition(pod.get("status"), "PodScheduled")
            is_full = any(text in scheduled.get("message", "") for text in ("Insufficient", "Too many pods"))
            # The scheduler checks resources first, so a full node hides a conflict with a local volume.
            lacks_capacity = needs_capacity and is_full and not any(volumes.claims(pod))
            if scheduled.get("reason") == "Unschedulable" and not lacks_capacity:
                return True
            is_starting |= not pods.is_ready(pod) and not pods.is_finished(pod)
        return desired is None and not is_starting

    def _stop(self, drained: str, missing: Mapping[Owner, str]) -> None:
        lines = [f"{text} ({self._cause(owner)})" for owner, text in missing.items()]
        listed = "; ".join(progress.summarize(lines, "unready-workloads"))
        problem = f"workloads did not recover from the drain of {drained}: {listed}"
        if not self.allow_downtime:
            fix = "repair or scale down these workloads, then run again; or set kube_allow_workload_downtime=true"
            raise QuorumError("E2508", problem, fix)
        self.warnings.append(f"W2509 {problem}.")

    def _cause(self, owner: Owner) -> str:
        for pod in workloads.pods(self.kubectl, owner):
            if pods.is_terminating(pod):
                return f"{pod['metadata']['name']} is still terminating"
            if not pods.is_ready(pod) and not pods.is_finished(pod):
                return f"{pod['metadata']['name']}: {pods.reason(pod.get('status') or {}) or 'not ready'}"
        return f"no pod was created; see kubectl -n {owner.namespace} events"

    def _store(self, node: Node, counts: Mapping[Owner, int]) -> None:
        text = json.dumps({"/".join(owner): count for owner, count in counts.items()}) if counts else None
        metadata = {"labels": {RECORD: "true" if counts else None}, "annotations": {RECORD: text}}
        self.kubectl.patch("node", node["metadata"]["name"], {"metadata": metadata}, kind="merge")


def _stored(node: Node) -> dict[Owner, int]:
    try:
        stored = json.loads(node["metadata"]["annotations"][RECORD])
        return {Owner(*key.split("/")): int(count) for key, count in stored.items()}
    except (AttributeError, KeyError, TypeError, ValueError):  # absent, or edited manually
        return {}


def _must_return(pod: Pod) -> bool:
    """A pod in a crash loop is ready for a moment after each restart."""
    if not workloads.is_serving(pod) or workloads.runs_to_completion(pod):
        return False
    has_restarted = any(one.get("restartCount") for one in pod["status"].get("containerStatuses") or ())
    since = condition(pod["status"], "Ready").get("lastTransitionTime")
    return not (has_restarted and since and time.time() - pods.parse_time(since) < CRASH_LOOP_SECONDS)

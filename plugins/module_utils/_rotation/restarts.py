# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restart workloads by evicting a tenth of their pods at a time. Only the workloads in progress are polled."""

from __future__ import annotations

import math
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from .._api import admission, pods, replacements, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Metadata, Pod
from .._api.workloads import Owner
from .._core import progress
from .._core.errors import QuorumError
from .._drain import controller_manager, drainer, eviction, webhooks

MAX_WORKLOADS_AT_ONCE = 10
BATCH_FRACTION = 0.1
POLL_SECONDS = 2.0
#: A budget's status and a restarted webhook's endpoints lag behind the pods, so refusals are retried for this long.
RETRY_SECONDS = 30.0


class State(Enum):
    WAITING = auto()  # for replacements
    BLOCKED = auto()  # its pods cannot be evicted
    REJECTED = auto()  # admission would reject the replacements
    DONE = auto()


@dataclass
class Census:
    """What a restart needs to know about a workload's pods, which may be too many to keep."""

    total: int = 0
    ready: int = 0
    has_terminating: bool = False
    has_unready_replacement: bool = False
    due_ready: list[Metadata] = field(default_factory=list)
    due_unready: list[Metadata] = field(default_factory=list)
    samples: dict[Owner | None, Pod] = field(default_factory=dict)  # a due pod of each controller

    def add(self, pod: Pod, is_due: bool) -> None:
        self.total += 1
        self.ready += workloads.is_serving(pod)
        if pods.is_terminating(pod):
            self.has_terminating |= is_due
        elif is_due:
            full = pod["metadata"]
            metadata = Metadata(
                name=full["name"], namespace=full["namespace"], uid=eviction.uid(pod), labels=full.get("labels", {})
            )
            (self.due_ready if pods.is_ready(pod) else self.due_unready).append(metadata)
            self.samples[workloads.controller(pod)] = pod
        elif pods.node_name(pod) and not pods.is_ready(pod):
            self.has_unready_replacement = True


@dataclass
class Restart:
    """The progress of one workload."""

    owner: Owner
    state: State = State.WAITING
    why: str = ""
    evicted: int = 0
    baseline: int = 0  # its ready pods just before the last eviction
    recovered: int = 0  # the most ready pods since then
    was_broken: bool = False  # the pods that it was last about to evict were not ready

    @property
    def has_failed(self) -> bool:
        return self.state in (State.WAITING, State.REJECTED) and not self.was_broken


@dataclass
class Restarter:
    """Gives up on a workload when nothing has made progress for `timeout` seconds."""

    kubectl: Kubectl
    is_due: Callable[[Pod], bool]
    timeout: float
    allow_downtime: bool = False
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    _progressed_at: float = field(default=0.0, init=False)

    def run(self, owners: Sequence[Owner], must_finish: bool) -> list[Restart]:
        """Workloads that are blocked, or were broken before, are left unfinished. Other failures raise QuorumError."""
        restarts = pending = [Restart(owner) for owner in owners]
        if restarts:  # the rotation has just restarted it; if it stays down, the first workloads time out
            controller_manager.wait_for_leader(self.kubectl, self.timeout, self.clock, self.sleep)
        self._progressed_at = self.clock()
        while pending:
            is_last = self._is_idle(min(RETRY_SECONDS, self.timeout))
            self._work_through(pending, len(restarts))
            pending = [one for one in pending if one.state in (State.BLOCKED, State.REJECTED)]
            if not pending or (is_last and self._is_idle(min(RETRY_SECONDS, self.timeout))):
                break
            self.sleep(POLL_SECONDS)
        self._stop_for([one for one in pending if one.has_failed or (must_finish and not one.was_broken)])
        return restarts

    def _work_through(self, restarts: Sequence[Restart], total: int) -> None:
        """Only a workload that waits for replacements occupies a slot."""
        queue, left, began = deque(restarts), len(restarts), self.clock()
        while queue:
            waiting: list[Restart] = []
            next_poll = self.clock() + POLL_SECONDS
            while queue and len(waiting) < MAX_WORKLOADS_AT_ONCE:
                one = queue.popleft()
                progress.report(f"Restarted {total - left} of {total} workloads; now {one.owner}")
                one.state, one.why = self._advance(one)
                waiting += [one] if one.state is State.WAITING else []
                left -= one.state is State.DONE
            if self._is_idle(self.timeout) and self.clock() - began > self.timeout:
                self._stop_for([one for one in waiting if one.has_failed])
                began = self.clock()
            elif waiting:
                queue.extendleft(reversed(waiting))
                self.sleep(max(0.0, next_poll - self.clock()))

    def _advance(self, one: Restart) -> tuple[State, str]:
        census = Census()
        for pod in workloads.pods(self.kubectl, one.owner):
            if not (pods.is_finished(pod) or workloads.runs_to_completion(pod)):
                census.add(pod, self.is_due(pod))
        if census.ready > one.recovered:
            one.recovered, self._progressed_at = census.ready, self.clock()
        if why := self._awaited(one, census):
            return State.WAITING, why
        one.baseline = 0
        return self._evict(one, census) if census.samples else (State.DONE, "")

    def _awaited(self, one: Restart, census: Census) -> str:
        if census.has_terminating:
            return "an old pod is still terminating"
        if census.ready < one.baseline:
            desired = workloads.counts(self.kubectl, one.owner).desired  # it may have been scaled down or deleted
            required = one.baseline if desired is None else min(one.baseline, desired)
            if census.ready < required:
                return f"{census.ready} of {required} pods are ready"
        # It may replace a pod that an earlier run evicted.
        is_held = census.has_unready_replacement and census.due_ready and not census.due_unready
        return "a new pod is not ready" if is_held else ""

    def _evict(self, one: Restart, census: Census) -> tuple[State, str]:
        """Evict the next batch. Unready pods go first, and a refused pod does not hold up the others."""
        one.was_broken = bool(census.due_unready)
        if why := next(filter(None, self._rejections(census)), ""):
            return State.REJECTED, why
        evicted, error = 0, ""
        refused: set[frozenset[tuple[str, str]]] = set()  # pods with the same labels have the same budgets
        for metadata in census.due_unready or census.due_ready:
            labels = frozenset(metadata["labels"].items())
            if labels in refused:
                continue
            if error := drainer.evict(self.kubectl, Pod(metadata=metadata)):
                refused.add(labels)
            elif (evicted := evicted + 1) >= math.ceil(census.total * BATCH_FRACTION):
                break
        if not evicted:
            return State.BLOCKED if "budget" in error.lower() or admission.rejection_in(error) else State.WAITING, error
        one.evicted += evicted
        one.baseline, one.recovered, self._progressed_at = census.ready, census.ready - evicted, self.clock()
        return State.WAITING, "its pods were evicted"

    def _rejections(self, census: Census) -> Iterator[str]:
        samples = list(census.samples.values())
        yield from (replacements.rejection(self.kubectl, sample) for sample in samples)
        for backend in webhooks.backends(self.kubectl, samples) if census.ready == 1 else ():
            if backend.deadlocks:
                yield f"the only pod of the webhook {backend.webhook} would have to admit its own replacement"

    def _is_idle(self, seconds: float) -> bool:
        return self.clock() - self._progressed_at > seconds

    def _stop_for(self, failed: Sequence[Restart]) -> None:
        if self.allow_downtime or not failed:
            return
        if rejected := {one.owner: one.why for one in failed if one.state is State.REJECTED}:
            raise replacements.error(rejected)
        reasons = "; ".join(progress.summarize([f"{one.owner}: {one.why}" for one in failed], "rotation-failed", 5))
        is_blocked = failed[0].state is State.BLOCKED
        action = "restart these workloads manually" if is_blocked else "repair them or raise kube_drain_timeout"
        fix = f"{action}, then run again; or set kube_allow_workload_downtime=true to skip them"
        raise QuorumError("E2921", f"workloads could not be restarted: {reasons}", fix)

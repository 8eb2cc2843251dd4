# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Applies objects so that a wrong change to a running DaemonSet or Deployment costs one node and is rolled back.

The steps: a server-side dry run; the previous objects go into a journal; a canary must work; the workload's
own update strategy does the rest. A first installation, or a change that replaces no working pod, is a plain apply.
"""

from __future__ import annotations

import contextlib
import fcntl
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import TypedDict, cast

from ..core.errors import QuorumError
from . import apply, canary, journal, objects, rollout
from .journal import Journal
from .kubectl import Kubectl
from .objects import Reference
from .schema import Workload, WorkloadSpec, of_kind

TIMEOUT_SECONDS = 300
_PACE = ("minReadySeconds", "updateStrategy")


class Outcome(TypedDict, total=False):
    """A module's result. `applied` has kubectl's line for each object, and is absent if nothing was applied."""

    changed: bool
    diff: dict[str, str]
    applied: list[str]
    warnings: list[str]


@contextlib.contextmanager
def exclusive(kubeconfig: str) -> Iterator[None]:
    """Wait for another module on this host that uses the kubeconfig: it outlives a killed run, and may roll back."""
    with contextlib.ExitStack() as stack:
        with contextlib.suppress(OSError):  # kubectl reports a file that cannot be read
            fcntl.flock(stack.enter_context(open(kubeconfig, "rb")), fcntl.LOCK_EX)
        yield


def _held(desired: Workload, result: Workload) -> Workload:
    """The workload during its canary. `result` is its dry run, which has the defaults."""
    pace: WorkloadSpec = canary.HOLD.copy() if result["kind"] == rollout.DAEMON_SET else {}
    pace["minReadySeconds"] = max(canary.MIN_READY_SECONDS, result["spec"].get("minReadySeconds", 0))
    return {**desired, "spec": {**desired["spec"], **pace}}


@dataclass(frozen=True)
class Transaction:
    """One set of objects. Its `name` lets the next run find the journal if this one is killed.

    `timeout` is as in `await_rollout`; with 0 nothing is verified. `patience` is as in `apply.apply`. `verify` gets the
    workloads that have rolled out, and raises QuorumError if they do not do their job. `verify_traffic` is as in
    `Canary`.
    """

    kubectl: Kubectl
    name: str
    timeout: float = TIMEOUT_SECONDS
    patience: float = apply.SERVED_TIMEOUT
    verify: Callable[[Sequence[Reference]], None] | None = None
    verify_traffic: bool = True
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    _warnings: list[str] = field(default_factory=list, init=False)

    def settle(self, text: str, check_mode: bool) -> Outcome:
        """Apply what differs, finish or roll back an interrupted change, and return a module's result."""
        interrupted = journal.load(self.kubectl, self.name)
        changes = apply.difference(self.kubectl, text)
        if interrupted:
            changes += "".join(f"~ finish the interrupted rollout of {one}\n" for one in interrupted.workloads)
        result = Outcome(changed=bool(changes), diff={"prepared": changes})
        if changes and not check_mode:
            result["applied"] = self._change(text, interrupted)
        if self._warnings:
            result["warnings"] = self._warnings
        return result

    def _change(self, text: str, interrupted: Journal | None) -> list[str]:
        record, desired = interrupted or Journal(), objects.parse(self.kubectl, text) if self.timeout else []
        workloads = of_kind((item for item in desired if item["apiVersion"] == "apps/v1"), Workload, *rollout.KINDS)
        live = objects.existing(self.kubectl, [objects.reference(item) for item in workloads])
        running = of_kind(live, Workload, *rollout.KINDS)
        results = apply.dry_run(self.kubectl, [item for item in workloads if objects.find(item, running)])
        for result in results:
            self._record_workload(record, result, objects.find(result, running) or result)
        stored = interrupted is not None
        if self.timeout and record.workloads:
            # An object with generateName cannot be applied, which kubectl reports.
            named = [item for item in desired if item["metadata"].get("name")]
            record.add(named, objects.existing(self.kubectl, [objects.reference(item) for item in named]))
            stored = journal.save(self.kubectl, self.name, record) or stored
            try:
                applied = self._roll_out(cast("list[Workload]", named), results, record.workloads)
            except QuorumError as cause:
                raise self._roll_back(record, stored, cause) from cause
        else:
            applied = apply.apply(self.kubectl, text, self.clock, self.sleep, self.patience)
        if stored:
            journal.discard(self.kubectl, self.name)
        return applied

    def _record_workload(self, record: Journal, result: Workload, live: Workload) -> None:
        """Add a workload to the journal if the change replaces its pods and one of them works."""
        workload = objects.reference(result)
        if workload in record.workloads or result["spec"]["template"] == live["spec"]["template"]:
            return
        pods = rollout.observe(self.kubectl, workload.kind, workload.namespace, workload.name).pods
        if workload.kind == rollout.DAEMON_SET:
            self._refuse_eviction(result, {pod.node for pod in pods if pod.ready})
        if any(pod.ready for pod in pods):
            record.workloads.append(workload)
            record.unready[str(workload)] = [pod.node for pod in pods if not pod.ready]

    def _refuse_eviction(self, daemon_set: Workload, serving: set[str]) -> None:
        """The controller deletes all pods on nodes that no longer match at once, whatever maxUnavailable says."""
        spec, name = daemon_set["spec"]["template"]["spec"], daemon_set["metadata"]["name"]
        excluded = {node["metadata"]["name"] for node in self.kubectl.nodes() if not rollout.selects(spec, node)}
        lost = sorted(serving & excluded)
        if len(lost) > 1:
            raise QuorumError(
                "E2768",
                f"the new nodeSelector or node affinity of DaemonSet {name} would delete its pods on {len(lost)} nodes "
                f"at once ({', '.join(lost[:5])}), so nothing was changed",
                "correct it, or label the nodes first; if this is intended, patch the DaemonSet with kubectl first",
            )

    def _roll_out(self, desired: list[Workload], results: list[Workload], workloads: list[Reference]) -> list[str]:
        """Roll out DaemonSets one at a time, or each would disrupt its own canary node.

        Deployments go with the first DaemonSet, which may need them: Cilium's agent waits for the CRDs of its operator.
        """
        changes = {
            objects.reference(result): (item, result)
            for item in desired
            if (result := objects.find(item, results)) and objects.reference(result) in workloads
        }
        daemon_sets = [one for one in changes if one.kind == rollout.DAEMON_SET]
        deployments = [one for one in changes if one.kind == rollout.DEPLOYMENT]
        others = [item for item in desired if all(item is not changed for changed, _result in changes.values())]
        applied = self._apply(others)
        for stage in [daemon_sets[:1] + deployments, *([one] for one in daemon_sets[1:])]:
            start = partial(self._apply, [_held(*changes[one]) for one in stage])
            daemon_set = next((one for one in stage if one.kind == rollout.DAEMON_SET), None)
            if daemon_set and not rollout.is_on_delete(changes[daemon_set][1]):
                self._warnings.extend(self._canary(daemon_set).run(start))
            else:
                start()
            for one in stage:
                if one.kind == rollout.DEPLOYMENT:
                    self._await(one, canary=True)
            applied += self._apply([changes[one][0] for one in stage])
            for one in stage:
                # Another field manager may have set what the canary overwrote. Otherwise this patch changes nothing.
                pace = {key: value for key, value in changes[one][1]["spec"].items() if key in _PACE}
                self.kubectl.patch(one.kind.lower(), one.name, {"spec": pace}, one.namespace, "merge")
            for one in stage:
                self._await(one)
        if self.verify:
            self.verify(workloads)
        return applied

    def _roll_back(self, record: Journal, stored: bool, cause: QuorumError) -> QuorumError:
        """Restore the previous objects and wait for their pods; return the error to report."""
        try:
            journal.restore(self.kubectl, record)
        except QuorumError as error:
            message = f"{cause.problem.rstrip('.')}. The rollback failed too: {error.problem}"
            return QuorumError("E2764", message, "correct the change and run again")
        if stored:
            journal.discard(self.kubectl, self.name)
        try:
            for one in record.workloads:
                self._await(one, ignored=record.unready[str(one)])
            if isinstance(cause, canary.NetworkLostError):
                cause.require_recovery()
        except QuorumError as error:
            message = f"{cause.problem.rstrip('.')}. The previous objects were restored, but {error.problem}"
            return QuorumError("E2767", message, "run check.yml, and repair the pod or node that is named last")
        message = f"{cause.problem.rstrip('.')}. The change was rolled back"
        fix = (
            cause.fix
            if isinstance(cause, canary.NetworkLostError)
            else "correct the setting that caused it and run again"
        )
        return QuorumError("E2763", message, fix)

    def _apply(self, items: Sequence[Workload]) -> list[str]:
        text = apply.stream(items, [])
        return apply.apply(self.kubectl, text, self.clock, self.sleep, self.patience) if text else []

    def _canary(self, daemon_set: Reference) -> canary.Canary:
        namespace, name = daemon_set.namespace, daemon_set.name
        return canary.Canary(self.kubectl, namespace, name, self.timeout, self.verify_traffic, self.clock, self.sleep)

    def _await(self, workload: Reference, canary: bool = False, ignored: Sequence[str] = ()) -> None:
        rollout.await_rollout(
            self.kubectl,
            workload.kind,
            workload.namespace,
            workload.name,
            self.timeout,
            canary=canary,
            ignored=ignored,
            clock=self.clock,
            sleep=self.sleep,
        )

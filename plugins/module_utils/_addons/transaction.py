# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Applies objects with a canary and automatic rollback, so that a bad workload change affects only one node.

After a server-side dry run, the current objects are saved in a journal and one canary pod is updated. If it works, the
normal rolling update follows. A first installation, or a change that replaces no ready pod, is applied directly.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import TypedDict, cast

from .._api import admission, apply, objects, rollout
from .._api.kubectl import Kubectl
from .._api.nodes import selects
from .._api.objects import Reference
from .._api.schema import Workload, WorkloadSpec, of_kind
from .._core.change import Change, Failure
from .._core.errors import QuorumError
from .._core.module import Json
from . import canary, journal, new_pods
from .journal import Journal

TIMEOUT_SECONDS = 300
_CANARY_FIELDS = ("minReadySeconds", "updateStrategy")
_FIX = "correct the changed variable or manifest, then run again"
_NOT_RECOVERED = Failure("E2767", "run check.yml, and repair the pod or node that did not recover")


class Outcome(TypedDict, total=False):
    """A module's result. `applied` has kubectl's line for each object, and is absent if nothing was applied."""

    changed: bool
    diff: dict[str, str]
    applied: list[str]
    warnings: list[str]


def _with_canary_settings(desired: Workload, dry_run: Workload) -> Workload:
    """The workload with settings that pause its rollout at the canary. `dry_run` supplies server defaults."""
    overrides: WorkloadSpec = canary.PAUSED_ROLLOUT.copy() if dry_run["kind"] == rollout.DAEMON_SET else {}
    overrides["minReadySeconds"] = max(canary.MIN_READY_SECONDS, dry_run["spec"].get("minReadySeconds", 0))
    return {**desired, "spec": {**desired["spec"], **overrides}}


def _is_final_rejection(desired: Sequence[Json], reason: str) -> bool:
    """Whether a pod stays rejected once the other objects exist, such as its ServiceAccount or its Namespace labels."""
    found = admission.rejection_in(reason)
    remedies = {admission.POD_SECURITY: {"Namespace"}, admission.QUOTA: {"ResourceQuota", "LimitRange"}}
    return found is not None and not any(item["kind"] in remedies.get(found.kind, ()) for item in desired)


@dataclass(frozen=True)
class Transaction:
    """Applies one set of objects. `name` lets the next run find the journal if this one is killed.

    - `timeout`: seconds without progress after which the rollout is rolled back; with 0 nothing is verified
    - `retry_seconds`: how long to retry while a CustomResourceDefinition or a webhook is not served yet
    - `verify`: called with the workloads that have rolled out; raises QuorumError if they do not work
    - `verify_traffic`: whether to test the pod network on the canary node
    """

    kubectl: Kubectl
    name: str
    timeout: float = TIMEOUT_SECONDS
    retry_seconds: float = apply.SERVED_TIMEOUT
    verify: Callable[[Sequence[Reference]], None] | None = None
    verify_traffic: bool = True
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    _warnings: list[str] = field(default_factory=list, init=False)

    def reconcile(self, manifest: str, check_mode: bool) -> Outcome:
        """Apply what differs, finish or roll back an interrupted change, and return a module's result."""
        interrupted = journal.load(self.kubectl, self.name)
        changes = apply.difference(self.kubectl, manifest)
        if interrupted:
            changes += "".join(f"~ finish the interrupted rollout of {one}\n" for one in interrupted.workloads)
        result = Outcome(changed=bool(changes), diff={"prepared": changes})
        if changes and not check_mode:
            result["applied"] = self._apply_change(manifest, interrupted)
        if self._warnings:
            result["warnings"] = self._warnings
        return result

    def _apply_change(self, manifest: str, interrupted: Journal | None) -> list[str]:
        record, desired = interrupted or Journal(), objects.parse(self.kubectl, manifest) if self.timeout else []
        workloads = of_kind((item for item in desired if item["apiVersion"] == "apps/v1"), Workload, *rollout.KINDS)
        live = objects.existing(self.kubectl, [objects.reference(item) for item in workloads])
        running = of_kind(live, Workload, *rollout.KINDS)
        dry_runs = apply.dry_run(self.kubectl, [item for item in workloads if objects.find(item, running)])
        for dry_run in dry_runs:
            self._record_workload(record, dry_run, objects.find(dry_run, running) or dry_run)
        rolled = [one for one in dry_runs if objects.reference(one) in record.workloads]
        new_pods.require_admission(self.kubectl, rolled, partial(_is_final_rejection, desired))
        is_journal_saved = interrupted is not None
        if self.timeout and record.workloads:
            # An object with generateName cannot be applied, which kubectl reports.
            named = [item for item in desired if item["metadata"].get("name")]
            record.add(named, objects.existing(self.kubectl, [objects.reference(item) for item in named]))
            is_journal_saved = journal.save(self.kubectl, self.name, record) or is_journal_saved
            with self._change_of(record, is_journal_saved):
                applied = self._roll_out(cast("list[Workload]", named), dry_runs, record.workloads)
        else:
            applied = apply.apply(self.kubectl, manifest, self.clock, self.sleep, self.retry_seconds)
        if is_journal_saved:
            journal.discard(self.kubectl, self.name)
        return applied

    def _record_workload(self, record: Journal, dry_run: Workload, live: Workload) -> None:
        """Add a workload to the journal if the change replaces its pods and at least one of them is ready."""
        workload = objects.reference(dry_run)
        if workload in record.workloads or dry_run["spec"]["template"] == live["spec"]["template"]:
            return
        pods = rollout.observe(self.kubectl, workload.kind, workload.namespace, workload.name).pods
        if workload.kind == rollout.DAEMON_SET:
            self._refuse_mass_deletion(dry_run, {pod.node for pod in pods if pod.ready})
        if any(pod.ready for pod in pods):
            record.workloads.append(workload)
            record.unready[str(workload)] = [pod.node for pod in pods if not pod.ready]

    def _refuse_mass_deletion(self, daemon_set: Workload, ready_pod_nodes: set[str]) -> None:
        """Raise if a new node selector excludes several nodes: their pods are deleted regardless of maxUnavailable."""
        spec, name = daemon_set["spec"]["template"]["spec"], daemon_set["metadata"]["name"]
        excluded = {node["metadata"]["name"] for node in self.kubectl.nodes() if not selects(spec, node)}
        nodes = sorted(ready_pod_nodes & excluded)
        if len(nodes) > 1:
            raise QuorumError(
                "E2768",
                f"the new nodeSelector or node affinity of DaemonSet {name} would delete its pods on {len(nodes)} "
                f"nodes at once ({', '.join(nodes[:5])}), so nothing was changed",
                "correct the selector or label the nodes; to remove these pods, patch the DaemonSet with kubectl first",
            )

    def _roll_out(self, desired: list[Workload], dry_runs: list[Workload], workloads: list[Reference]) -> list[str]:
        """Roll out DaemonSets one at a time, so that only one canary node is affected at once.

        Deployments are updated with the first DaemonSet, because Cilium's agent waits for CRDs from its operator.
        """
        changes = {
            objects.reference(dry_run): (item, dry_run)
            for item in desired
            if (dry_run := objects.find(item, dry_runs)) and objects.reference(dry_run) in workloads
        }
        daemon_sets = [one for one in changes if one.kind == rollout.DAEMON_SET]
        deployments = [one for one in changes if one.kind == rollout.DEPLOYMENT]
        other_objects = [item for item in desired if all(item is not changed for changed, _result in changes.values())]
        applied = self._apply(other_objects)
        for stage in [daemon_sets[:1] + deployments, *([one] for one in daemon_sets[1:])]:
            new_pods.require_admission(self.kubectl, [changes[one][1] for one in stage])
            start = partial(self._apply, [_with_canary_settings(*changes[one]) for one in stage])
            daemon_set = next((one for one in stage if one.kind == rollout.DAEMON_SET), None)
            if daemon_set and not rollout.is_on_delete(changes[daemon_set][1]):
                self._warnings.extend(self._canary(daemon_set).run(start))
            else:
                start()
            for one in stage:
                if one.kind == rollout.DEPLOYMENT:
                    self._await_rollout(one, canary=True)
            applied += self._apply([changes[one][0] for one in stage])
            for one in stage:
                # Restore fields that the canary settings overwrote. The apply misses those set by other managers.
                restored = {key: value for key, value in changes[one][1]["spec"].items() if key in _CANARY_FIELDS}
                self.kubectl.patch(one.kind.lower(), one.name, {"spec": restored}, one.namespace, "merge")
            for one in stage:
                self._await_rollout(one)
        if self.verify:
            self.verify(workloads)
        return applied

    def _change_of(self, record: Journal, is_journal_saved: bool) -> Change:
        def restore() -> None:
            journal.restore(self.kubectl, record)
            if is_journal_saved:
                journal.discard(self.kubectl, self.name)

        def verify_restored(cause: QuorumError) -> None:
            for one in record.workloads:
                self._await_rollout(one, ignored=record.unready[str(one)])
            if isinstance(cause, canary.NetworkLostError):
                cause.require_recovery()

        def rolled_back(cause: QuorumError) -> Failure:
            has_own_fix = isinstance(cause, canary.NetworkLostError) or cause.code in (new_pods.REJECTED, "E2015")
            return Failure("E2763", cause.fix if has_own_fix else _FIX)

        return Change(restore, Failure("E2764", _FIX), verify_restored, _NOT_RECOVERED, rolled_back=rolled_back)

    def _apply(self, items: Sequence[Workload]) -> list[str]:
        text = apply.stream(items, [])
        return apply.apply(self.kubectl, text, self.clock, self.sleep, self.retry_seconds) if text else []

    def _canary(self, daemon_set: Reference) -> canary.Canary:
        namespace, name = daemon_set.namespace, daemon_set.name
        return canary.Canary(self.kubectl, namespace, name, self.timeout, self.verify_traffic, self.clock, self.sleep)

    def _await_rollout(self, workload: Reference, canary: bool = False, ignored: Sequence[str] = ()) -> None:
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

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cordons, drains and uncordons one node through the API.

Pods are evicted through the Eviction API, which respects PodDisruptionBudgets. A refused eviction is retried until the
timeout. If the drain fails, the node is uncordoned. Like kubectl, a drain handles only the pods that it finds after the
cordon: replacements that return to the node would otherwise cause an eviction loop.

The drain of a killed run may still be running on this host. Each drain therefore writes its ID into the node's cordon
annotation. When a later drain overwrites it, the earlier drain stops and leaves the node unchanged.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import math
import os
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import cast

from .._api import node_changes, nodes, replacements, workloads
from .._api.kubectl import Kubectl, is_not_found
from .._api.kubelet_tls import DEFAULT_PORT
from .._api.pods import is_finished, is_terminating, on_node, parse_time, stranded
from .._api.schema import Node, Pod, PodDisruptionBudget, Taint
from .._core import progress
from .._core.advice import HostAction, Run, advise, release_pods
from .._core.errors import QuorumError
from .._host import tcp
from . import budgets, controller_manager, dns_budget, eviction, node_record, volumes, webhooks
from .eviction import Blocker, Cordon, Policy, full_name
from .placement import Placement
from .workload_gate import WorkloadGate

#: Each is a kubectl process next to etcd, and the drains of a batch run at the same time.
PARALLEL_EVICTIONS = 2
FIRST_PAUSE = 1.0
LONGEST_PAUSE = 5.0
#: The time after its grace period in which a kubelet has to remove a pod.
CLEANUP_SECONDS = 30
#: The holder of a new maintenance cordon until its drain starts.
PENDING = "pending"


@dataclass
class Drainer:
    """Drains one node. `purpose` says why it is cordoned, and `name` is this drain's ID. Times are in seconds."""

    kubectl: Kubectl
    node: str
    policy: Policy
    timeout: float = 300.0
    check_mode: bool = False
    purpose: str = eviction.RUN
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    name: str = field(default_factory=lambda: uuid.uuid4().hex)
    lock_path: str = ""  # an existing file that all drains of a batch share
    steps: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    _eviction_errors: dict[str, str] = field(default_factory=dict)
    _expected_cordon: Cordon | None = None
    _rejected: set[workloads.Owner] = field(default_factory=set)
    _evicted: set[str] = field(default_factory=set)  # UIDs

    @property
    def gate(self) -> WorkloadGate:
        return WorkloadGate(
            self.kubectl, self.timeout, self.policy.allow_downtime, self.warnings, self.clock, self.sleep
        )

    def cordon(self, ahead_of_drain: bool = False, record: bool = False) -> None:
        """Cordon the node and record this drain as the owner of the cordon.

        An existing cordon is taken over only if it has the same purpose, or if an interrupted run left it.

        With `record`, the workload gate gets what the node provides. That is read first, because operators react to a
        cordon, and stored last, because the other drains of a batch would wait for the record of a schedulable node.
        """
        if self.purpose == eviction.MAINTENANCE:
            self._refuse_second_control_plane()
        node = self._read_node()
        provided = node_record.take(self.kubectl, node) if record and nodes.is_ready(node) else None
        self._take_cordon(ahead_of_drain)
        if provided and not self.check_mode:
            self.gate.store(node, provided, without=self._rejected)

    def cordon_with_batch(self) -> None:
        """Cordon the node ahead of its drain, so that it gets no pods from the others. The drain reports a refusal."""
        with contextlib.suppress(QuorumError):
            self._enforce_policy(eviction.to_evict(self._pods()))
            self.require_budgets_can_open()  # a cordon starts switchovers
            self.cordon(record=True)

    def _take_cordon(self, ahead_of_drain: bool) -> None:
        self._expected_cordon = self._read_cordon()
        if self._expected_cordon.unschedulable and self._expected_cordon.purpose not in (self.purpose, eviction.RUN):
            return
        if not self._expected_cordon.unschedulable:
            self.steps.append(f"cordon {self.node}")
        starts_maintenance = self.purpose == eviction.MAINTENANCE and self._expected_cordon.purpose != self.purpose
        holder = PENDING if ahead_of_drain and starts_maintenance else self.name
        self._expected_cordon = Cordon(True, self.purpose, holder)
        self._patch(True, f"{self.purpose} {holder}")

    def uncordon(self, own_cordon_only: bool) -> None:
        """Uncordon the node. With `own_cordon_only`, keep a cordon set for another purpose or by another drain."""
        current = self._read_cordon()
        set_by_this_drain = current.purpose == self.purpose and self._expected_cordon in (None, current)
        if current.unschedulable and (set_by_this_drain or not own_cordon_only):
            self.steps.append(f"uncordon {self.node}")
            self._patch(False, None)
        if not (own_cordon_only or self.check_mode):
            self._set_taints()

    def declare_powered_off(self, connect: Callable[[str, int], str] = tcp.connect) -> None:
        """Let Kubernetes release the node's pods and volumes. If they were still in use, data would be corrupted."""
        node = self._read_node()
        addresses = [one["address"] for one in node["status"].get("addresses") or () if one["type"].endswith("IP")]
        signs = [f"{ip} responds" for ip in addresses if connect(ip, DEFAULT_PORT) in ("", tcp.REFUSED)]
        if signs or not nodes.is_silent(node):
            problem = f"{self.node} is not powered off: {', '.join(signs) or 'its kubelet has reported recently'}"
            raise QuorumError("E2517", problem, "power it off, wait a minute, and run again")
        if not nodes.is_released(node):
            self.steps.append(f"taint {self.node} with {nodes.OUT_OF_SERVICE['key']}")
            if not self.check_mode:
                self._set_taints(nodes.OUT_OF_SERVICE)

    def _set_taints(self, *taints: Taint) -> None:
        desired = node_changes.NodeSettings(name=self.node, taints=taints)
        if change := node_changes.patch(self._read_node(), desired):
            node_changes.apply(self.kubectl, desired, change)

    def delete_node(self) -> None:
        if (node := self.kubectl.node(self.node)) is None:
            return
        self.steps.append(f"delete node {self.node}")
        if not self.check_mode:
            self.gate.hand_over(node)
            self.kubectl.delete("node", [self.node])

    def drain(self, wait_for_workloads: bool = False) -> list[str]:
        """Cordon the node, evict its pods and wait until they are gone. Return their names.

        The policy, budgets and admission are checked before any change. If the drain fails, QuorumError names the
        blockers, and the node is uncordoned unless it was cordoned for another purpose.
        """
        pods = eviction.to_evict(self._pods())
        node = self._read_node()
        is_up = nodes.is_ready(node)
        try:
            self._enforce_policy(pods)
            backends = self._protect_workloads(pods) if is_up else []
            self.cordon(record=True)
            names = [full_name(pod) for pod in pods]
            if not self.check_mode:
                if pods:
                    self._wait_for_controller_manager()
                with self._exclusive() if backends and self.lock_path else contextlib.nullcontext():
                    names = self._evict_all(backends, is_up)
            if is_up and not self.check_mode:
                self._wait_for_volumes()
                if wait_for_workloads:
                    self.gate.wait(leaving=self.node)
        except QuorumError as error:
            # The workload gate must not end an earlier maintenance: the host may be powered off at any moment.
            before = Cordon.of(node)
            was_in_maintenance = before.purpose == eviction.MAINTENANCE and before.holder != PENDING
            is_refusal = error.code in ("E2507", "E2508") or (error.code == "E2502" and not self._evicted)
            if not (is_refusal and was_in_maintenance):
                self.uncordon(own_cordon_only=True)
            if before.holder == PENDING and not self._evicted and not self.check_mode:
                node_record.Record().store(self.kubectl, self.node)
            raise
        self.steps += [f"evict {name}" for name in names]
        return names

    def wait_for_workloads(self, batch: Sequence[str] = ()) -> None:
        """Wait for what this node, the others of its batch and those of earlier steps provided."""
        if not self.check_mode:
            self.gate.wait(finished=[self.node, *batch])

    def preview(self) -> tuple[list[str], list[Blocker], list[Blocker]]:
        """Preview a drain: the pods to evict, the policy violations, and the pods that budgets block right now."""
        pods = eviction.to_evict(self._pods())
        violations = eviction.policy_violations(pods, self.policy)
        verdict = self._verdict(pods)
        return [full_name(pod) for pod in pods], violations, verdict.never + verdict.blocked + verdict.wait

    def _protect_workloads(self, pods: Sequence[Pod]) -> list[webhooks.Backend]:
        """Raise if evicting these pods would do lasting harm. Return the webhooks that depend on them."""
        if not any(map(workloads.is_serving, pods)):
            return []
        if not self.check_mode:
            if not self.policy.allow_downtime:
                self.gate.wait(skipped=[self.node])
            self.require_budgets_can_open()
        self._require_admission(pods)
        backends = list(webhooks.backends(self.kubectl, pods))
        self._reject(
            {
                owner: f"it has the only pod of admission webhook {one.webhook}, which must admit its own replacement "
                "(add a replica, or exempt its namespace)"
                for one in backends
                if one.deadlocks and (owner := workloads.of(one.pods[0]))
            }
        )
        return backends

    def require_budgets_can_open(self) -> None:
        pods = eviction.to_evict(self._pods()) if nodes.is_ready(self._read_node()) else []
        if (verdict := self._verdict(pods)).never:
            problem = f"cannot drain {self.node}: {'; '.join(map(str, verdict.never))}"
            override = budgets.override([*self.policy.ignored_budgets, *verdict.budgets])
            raise QuorumError(
                "E2502", problem, f"add replicas on other nodes; or accept their downtime with {override}"
            )

    def _verdict(self, pods: Sequence[Pod]) -> budgets.Verdict:
        index, outlook = self._budgets_of(pods), budgets.Outlook(self.kubectl, Placement(self.kubectl).is_pinned)
        for pod in pods:
            outlook.add(self.node, pod, budgets.enforced(index.of(pod), self.policy.ignored_budgets))
        return outlook.of(self.node)

    def _budgets_of(self, pods: Sequence[Pod]) -> eviction.BudgetIndex:
        return eviction.BudgetIndex(
            node_record.budgets_in(self.kubectl, {pod["metadata"]["namespace"] for pod in pods})
        )

    @contextlib.contextmanager
    def _exclusive(self) -> Iterator[None]:
        """Take turns with other drains. If all pods of a webhook stop together, none admits their replacements."""
        descriptor = os.open(self.lock_path, os.O_RDONLY)
        try:
            has_waited = False
            while not _try_lock(descriptor):
                progress.report(f"Draining {self.node}: waiting for another node with an admission webhook")
                self.sleep(LONGEST_PAUSE)
                has_waited = True
            if has_waited:
                self._require_admission(eviction.to_evict(self._pods()))
            yield
        finally:
            os.close(descriptor)

    def _require_admission(self, pods: Sequence[Pod]) -> None:
        pods, timeout = self._not_rejected(pods), min(replacements.SETTLE_SECONDS, self.timeout)
        self._reject(replacements.lasting_rejections(self.kubectl, pods, timeout, self.clock, self.sleep))

    def _reject(self, rejected: dict[workloads.Owner, str]) -> None:
        if rejected:
            error = replacements.error(rejected)
            if not self.policy.allow_downtime:
                raise QuorumError(error.code, f"cannot drain {self.node}: {error.problem}", error.fix)
            self.warnings.append(f"W2509 {self.node} is drained although {error.problem}.")
            self._rejected.update(rejected)

    def _not_rejected(self, pods: Sequence[Pod]) -> list[Pod]:
        return [pod for pod in pods if workloads.of(pod) not in self._rejected]

    def _wait_for_volumes(self) -> None:
        """Only warns after the timeout, because a reboot is the usual cure for a hung mount."""
        if not volumes.attached(self.kubectl, self.node) or not nodes.is_ready(self._read_node()):
            return
        staying = set(volumes.used_by(self.kubectl, (pod for pod in self._pods() if not is_finished(pod))))
        deadline = self.clock() + self.timeout
        while names := ", ".join(sorted(volumes.attached(self.kubectl, self.node) - staying)):
            if self.clock() >= deadline:
                self.warnings.append(
                    f"W2514 volumes are still attached to {self.node} after {self.timeout:g} s: {names}. "
                    "Fix: check kubectl get volumeattachments and the log of the CSI driver."
                )
                return
            progress.report(f"Waiting for volumes to detach from {self.node}: {names}")
            self.sleep(LONGEST_PAUSE)

    def _wait_for_controller_manager(self) -> None:
        """The drain proceeds after a timeout, so that a broken cluster can still be repaired."""
        if not controller_manager.wait_for_leader(self.kubectl, self.timeout, self.clock, self.sleep):
            self.warnings.append(
                f"W2506 {self.node} was drained without an active controller manager, so its pods may not be replaced. "
                "Fix: run check.yml."
            )

    def _evict_all(self, backends: Sequence[webhooks.Backend], is_up: bool) -> list[str]:
        deadline, pause, fewest = 0.0, FIRST_PAUSE, math.inf
        dns_deadline = self.clock() + min(dns_budget.WAIT_SECONDS, self.timeout / 4)
        initial: dict[str, str] = {}
        terminating: set[str] = set()
        while True:
            self._require_cordon()
            pods = [pod for pod in eviction.to_evict(self._pods()) if not initial or eviction.uid(pod) in initial]
            if pods and self._is_down_for_maintenance():
                if held := ", ".join(stranded(pods)):
                    problem = f"the kubelet of {self.node} does not respond, so these pods are not replaced: {held}"
                    raise QuorumError("E2516", problem, advise(HostAction.START.of(), release_pods()))
                if all(map(is_terminating, pods)):
                    self.warnings.append(f"W2982 the evicted pods of {self.node} stay in Terminating while it is down.")
                    pods = []
            if not pods:
                return list(initial.values())
            self._enforce_policy(pods)
            due = webhooks.due(pods, backends)
            if is_up and initial:  # admission may have changed while a budget held these pods
                self._require_admission(due)
            if due:  # the checks take time
                self._require_cordon()
            initial = initial or {eviction.uid(pod): full_name(pod) for pod in pods}
            if len(pods) < fewest:
                fewest, deadline = len(pods), max(deadline, self.clock() + self.timeout)
            for pod in (one for one in pods if is_up and is_terminating(one) and eviction.uid(one) not in terminating):
                terminating.add(eviction.uid(pod))
                grace = parse_time(pod["metadata"]["deletionTimestamp"]) - time.time()
                deadline = max(deadline, self.clock() + grace + CLEANUP_SECONDS)
            progress.report(
                f"Draining {self.node}: {len(pods)} of {len(initial)} pods left, such as {full_name(pods[0])}"
            )
            evicted_before, refused = len(self._evicted), self._evict(due)
            if len(self._evicted) == evicted_before and not any(map(is_terminating, pods)):
                self._delete_despite_budgets(due)
            for pod in filter(dns_budget.selects, pods):
                if "budget" in self._eviction_errors.get(eviction.uid(pod), "").lower() and not is_terminating(pod):
                    found = self._budgets(f"/apis/policy/v1/namespaces/{dns_budget.NAMESPACE}/poddisruptionbudgets")
                    dns_budget.unblock(self.kubectl, pod, found, self.clock() >= dns_deadline)
            if self.clock() + pause > deadline and len(self._evicted) == evicted_before:
                raise self._timeout_error(pods)
            self.sleep(pause)
            pause = min(pause * 2, LONGEST_PAUSE) if refused else FIRST_PAUSE

    def _require_cordon(self) -> None:
        if self._read_cordon() != self._expected_cordon:
            message = f"the drain of {self.node} was aborted: another drain took over, or the node was uncordoned"
            raise QuorumError("E2505", message, "check that nobody else is changing the node, then run again")

    def _is_down_for_maintenance(self) -> bool:
        """Whether nothing finishes the deletion of a pod. Other drains precede work that needs a running node."""
        node = self.kubectl.node(self.node) if self.purpose == eviction.MAINTENANCE else None
        return node is not None and nodes.is_silent(node) and not nodes.is_released(node)

    def _evict(self, pods: Sequence[Pod]) -> bool:
        """Evict pods in parallel, and return whether any eviction was refused."""
        if not pods:
            return False
        with ThreadPoolExecutor(min(PARALLEL_EVICTIONS, len(pods))) as threads:
            errors = list(threads.map(lambda pod: evict(self.kubectl, pod), pods))
        self._eviction_errors = {eviction.uid(pod): error for pod, error in zip(pods, errors) if error}
        self._evicted.update(eviction.uid(pod) for pod, error in zip(pods, errors) if not error)
        return bool(self._eviction_errors)

    def _delete_despite_budgets(self, refused: Sequence[Pod]) -> None:
        """Called when no pod can be evicted. Storage must outlast its users, so the lowest priority goes first."""
        held = [pod for pod in refused if "budget" in self._eviction_errors.get(eviction.uid(pod), "").lower()]
        ignored, index = self.policy.ignored_budgets, self._budgets_of(held if self.policy.ignored_budgets else [])
        exempt = [pod for pod in held if index.of(pod) and not budgets.enforced(index.of(pod), ignored)]
        lowest = min((pod["spec"].get("priority", 0) for pod in held), default=0)
        for pod in (one for one in exempt if one["spec"].get("priority", 0) == lowest):
            if error := delete(self.kubectl, pod):
                self._eviction_errors[eviction.uid(pod)] = error
            else:
                self._evicted.add(eviction.uid(pod))

    def _refuse_second_control_plane(self) -> None:
        """Raise if another control plane is in maintenance, because it may be powered off at any moment."""
        purposes = {
            node["metadata"]["name"]: Cordon.of(node).purpose
            for node in cast("list[Node]", self.kubectl.list("nodes", selector=nodes.CONTROL_PLANE_LABEL))
            if nodes.CONTROL_PLANE_ROLE in nodes.summary(node)["roles"]
        }
        drained = [name for name, purpose in purposes.items() if purpose == eviction.MAINTENANCE and name != self.node]
        if self.node in purposes and drained:
            message = (
                f"cannot start maintenance on {self.node} while {', '.join(drained)} is in maintenance: "
                "only one control plane may be down at a time"
            )
            raise QuorumError(
                "E2504", message, advise(Run("maintenance", {"kube_maintenance_hosts": "HOST"}, tags="end"))
            )

    def _enforce_policy(self, pods: Sequence[Pod]) -> None:
        violations = "; ".join(map(str, eviction.policy_violations(pods, self.policy)))
        if violations:
            fix = "move or delete these pods, or allow their eviction with the variable in parentheses, then run again"
            raise QuorumError("E2501", f"cannot drain {self.node}: {violations}", fix)

    def _timeout_error(self, pods: Sequence[Pod]) -> QuorumError:
        blockers = "; ".join(map(str, eviction.blockers(pods, self._eviction_errors, self._budgets())))
        fix = (
            "repair these applications or raise kube_drain_timeout, then run again; "
            f"or, only if a budget protects no data, list it in {budgets.IGNORE}"
        )
        if all(map(is_terminating, pods)):
            fix = "find out why they do not terminate (kubectl describe pod), or raise kube_drain_timeout"
        return QuorumError("E2502", f"the drain of {self.node} timed out after {self.timeout:g} s: {blockers}", fix)

    def _pods(self) -> list[Pod]:
        return on_node(self.kubectl, self.node)

    def _budgets(self, path: str = eviction.BUDGETS) -> list[PodDisruptionBudget]:
        return cast("list[PodDisruptionBudget]", list(self.kubectl.each(path)))

    def _read_cordon(self) -> Cordon:
        return Cordon.of(self._read_node())

    def _read_node(self) -> Node:
        node = self.kubectl.node(self.node)
        if node is None:
            raise QuorumError("E2503", f"node {self.node} not found", "check its name with kubectl get nodes")
        return node

    def _patch(self, unschedulable: bool, annotation: str | None) -> None:
        if not self.check_mode:
            patch = {
                "metadata": {"annotations": {eviction.CORDONED: annotation}},
                "spec": {"unschedulable": unschedulable or None},
            }
            self.kubectl.patch("node", self.node, patch, kind="merge")


def _try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def evict(kubectl: Kubectl, pod: Pod) -> str:
    """Evict one pod, and return the error or ""."""
    return _remove(kubectl, "create", f"{_path(pod)}/eviction", eviction.eviction(pod))


def delete(kubectl: Kubectl, pod: Pod) -> str:
    """Like `evict`, regardless of budgets. The pod still gets its grace period."""
    return _remove(kubectl, "delete", _path(pod), {"preconditions": {"uid": eviction.uid(pod)}})


def _path(pod: Pod) -> str:
    return f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"


def _remove(kubectl: Kubectl, verb: str, path: str, body: object) -> str:
    result = kubectl.run_once([verb, "--raw", path, "-f", "-"], stdin=json.dumps(body))
    # A conflict is a UID mismatch: the pod is gone, and a new pod has its name.
    gone = is_not_found(result) or "(conflict)" in result.stderr.lower()
    return "" if result.ok or gone else result.reason()

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Waits for the rollout of a DaemonSet or Deployment, and fails early with the reason of the pod that does not start.

Unlike `kubectl rollout status` it never waits for a node that is down.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from typing import cast

from .._core import log_lines, progress
from .._core.errors import QuorumError
from .._core.module import Json
from . import admission, nodes, pods, replacements
from .kubectl import Kubectl
from .schema import ContainerStatus, Node, Object, Pod, Workload, condition, of_kind

DAEMON_SET, DEPLOYMENT = "DaemonSet", "Deployment"
KINDS = (DAEMON_SET, DEPLOYMENT)
INTERVAL_SECONDS = 1.0
#: A large rollout takes long, so it is observed less often.
PODS_PER_SECOND = 50
#: How long a container must fail before the rollout is aborted.
FAILING_SECONDS = 5.0
#: The same once an updated pod is available. This spans the kubelet's retries after 10, 20 and 40 seconds.
RETRY_SECONDS = 90.0
#: After this long without progress, events are searched for the reason.
STALLED_SECONDS = 30.0
MAX_EXAMINED_PODS = 3

_WAITING_FAILURES = (
    "CrashLoopBackOff",
    "CreateContainerConfigError",
    "CreateContainerError",
    "ErrImageNeverPull",
    "ErrImagePull",
    "ImagePullBackOff",
    "InvalidImageName",
    "RunContainerError",
)
_EVENT_FAILURES = ("FailedCreate", "FailedCreatePodSandBox", "FailedMount", "FailedScheduling")
_DEPLOYMENT_REVISION = "deployment.kubernetes.io/revision"


@dataclass(frozen=True)
class Replica:
    """A pod of the workload. It is `updated` if it has the current template. `node` is "" until it is scheduled."""

    item: Pod
    name: str
    node: str
    updated: bool
    terminating: bool
    ready: bool

    @property
    def containers(self) -> list[ContainerStatus]:
        status = self.item.get("status") or {}
        return [*(status.get("initContainerStatuses") or []), *(status.get("containerStatuses") or [])]

    def __str__(self) -> str:
        return f"pod {self.name} on {self.node}" if self.node else f"pod {self.name}"


@dataclass(frozen=True)
class State:
    """A snapshot of a workload and its pods.

    `owner` is the controller that creates the updated pods. `down` are the nodes that cannot run a pod.
    """

    workload: Workload
    owner: Workload
    pods: list[Replica]
    down: frozenset[str]

    @property
    def observed(self) -> bool:
        """Whether its controller has observed the last change."""
        generation = self.workload["metadata"].get("generation", 0)
        return (self.workload.get("status") or {}).get("observedGeneration", 0) >= generation


def is_on_delete(workload: Workload) -> bool:
    """Whether a DaemonSet's pods are replaced only when they are deleted."""
    return (workload["spec"].get("updateStrategy") or {}).get("type") == "OnDelete"


def is_down(node: Node) -> bool:
    """Whether a node is NotReady. A node that only lacks a pod network is not down, as it can run the CNI pod."""
    ready = condition(node.get("status"), "Ready")
    lacks_network = ready.get("status") == "False" and "NetworkPluginNotReady" in ready.get("message", "")
    return ready.get("status") != "True" and not lacks_network


def observe(kubectl: Kubectl, kind: str, namespace: str, name: str) -> State:
    """The workload with its pods. `kind` is DaemonSet or Deployment, in any case."""
    workload = kubectl.workload(kind.lower(), name, namespace)
    if workload is None:
        raise QuorumError("E2760", f"{kind} {namespace}/{name} does not exist", "run cluster.yml again to create it")
    labels = workload["spec"]["selector"].get("matchLabels") or {}
    history = "controllerrevisions" if workload["kind"] == DAEMON_SET else "replicasets"
    selector = ",".join(f"{key}={value}" for key, value in labels.items())
    items = kubectl.list(f"{history},pods", namespace, selector, follow=True)
    history_items = of_kind(items, Workload, "ControllerRevision", "ReplicaSet")
    revisions = sorted((one for one in history_items if _is_owned(one, [workload])), key=_revision)
    newest = revisions[-1] if revisions else workload
    hash_label = "controller-revision-hash" if workload["kind"] == DAEMON_SET else "pod-template-hash"
    current_hash = (newest["metadata"].get("labels") or {}).get(hash_label)
    replicas = [
        Replica(
            item=one,
            name=one["metadata"]["name"],
            node=_target_node(one),
            updated=(one["metadata"].get("labels") or {}).get(hash_label) == current_hash,
            terminating=bool(one["metadata"].get("deletionTimestamp")),
            ready=pods.is_ready(one),
        )
        for one in of_kind(items, Pod)
        if _is_owned(one, [workload, *revisions]) and not pods.is_finished(one)
    ]
    all_nodes = cast(list[Node], kubectl.list("nodes", follow=True))
    down = frozenset(node["metadata"]["name"] for node in all_nodes if is_down(node))
    return State(workload, workload if workload["kind"] == DAEMON_SET else newest, replicas, down)


def _is_owned(item: Object, owners: list[Workload]) -> bool:
    uids = {owner["metadata"]["uid"] for owner in owners}
    return any(one["uid"] in uids for one in item["metadata"].get("ownerReferences") or [])


def _revision(item: Workload) -> int:
    annotations = item["metadata"].get("annotations") or {}
    return item.get("revision") or int(annotations.get(_DEPLOYMENT_REVISION, "0"))


def _target_node(pod: Pod) -> str:
    """The node of a pod. For an unscheduled DaemonSet pod, it is read from the node affinity."""
    terms = nodes.required_terms(pod["spec"])
    names = [name for term in terms for one in term.get("matchFields") or [] for name in one["values"]]
    return str(pod["spec"].get("nodeName") or next(iter(names), ""))


def failing_container(pod: Replica) -> ContainerStatus | None:
    """The status of a container that cannot start or crashes repeatedly."""
    for container in pod.containers:
        state = container.get("state") or {}
        crashed_again = (state.get("terminated") or {}).get("exitCode", 0) and container.get("restartCount", 0)
        if crashed_again or (state.get("waiting") or {}).get("reason") in _WAITING_FAILURES:
            return container
    return None


def _is_transient(failing: list[ContainerStatus]) -> bool:
    """Whether a retry may help containers that work elsewhere. Crashes in several pods point to the template."""
    reasons = [(one["state"].get("waiting") or {}).get("reason") for one in failing]
    return sum(reason not in ("ErrImagePull", "ImagePullBackOff") for reason in reasons) <= 1


def _container_failure(kubectl: Kubectl, pod: Replica, container: ContainerStatus) -> str:
    """Why a container fails. The kubelet's CrashLoopBackOff message has no cause, so the log is read."""
    state, name = container["state"], container["name"]
    waiting = state.get("waiting") or {"reason": "CrashLoopBackOff"}
    if waiting["reason"] != "CrashLoopBackOff":
        return f"{pod} is in {waiting['reason']}: {log_lines.sanitized(waiting.get('message', ''))}"
    exited = state.get("terminated") or (container.get("lastState") or {}).get("terminated") or {}
    log = kubectl.run_once(["logs", pod.name, "-n", pod.item["metadata"]["namespace"], "-c", name, "--tail=200"])
    line = log_lines.exit_reason((log.stdout or exited.get("message", "")).splitlines()) or exited.get("reason", "")
    return f"{pod} is in CrashLoopBackOff: container {name} exited with code {exited.get('exitCode')}: {line}"


def missing(state: State, available: Collection[str], ignored: Collection[str] = ()) -> list[str]:
    """Why the rollout is not complete. `available` names the pods that have been ready for minReadySeconds."""
    workload = state.workload
    if not state.observed:
        return ["the rollout has not started (observedGeneration is out of date)"]
    skipped = state.down | set(ignored)
    live = [pod for pod in state.pods if pod.node not in skipped]
    if workload["kind"] == DAEMON_SET:
        present = {pod.node for pod in state.pods} | skipped
        not_created = workload["status"].get("desiredNumberScheduled", 0) - len(present)
    else:
        # With anti-affinity, the only node left for a replica may be one that is down.
        unscheduled = [pod for pod in live if pod.updated and not pod.node]
        if len(unscheduled) <= len(state.down) and any(pod.updated and pod.name in available for pod in live):
            live = [pod for pod in live if pod not in unscheduled]
        not_created = workload["spec"].get("replicas", 1) - sum(pod.updated for pod in state.pods)
        live = [pod for pod in live if not pod.terminating]
    pending = [f"{pod} is not ready" for pod in live if pod.updated and pod.name not in available]
    outdated = sum(not pod.updated for pod in live)
    pending += [f"{outdated} of {len(live)} pods are not updated"] if outdated else []
    return pending + ([f"{not_created} pods have not been created"] if not_created > 0 else [])


def blocked_pod(state: State, available: Collection[str], ignored: Collection[str] = ()) -> Replica | None:
    """The next pod to delete if a DaemonSet rollout is stalled because unavailable nodes use up maxUnavailable.

    Returns None while any pod on a healthy node is unavailable.
    """
    workload = state.workload
    if workload["kind"] != DAEMON_SET or not state.observed:
        return None
    strategy = (workload["spec"].get("updateStrategy") or {}).get("rollingUpdate") or {}
    desired = workload["status"].get("desiredNumberScheduled", 0)
    limit = str(strategy.get("maxUnavailable", 1) or strategy.get("maxSurge", 1))
    max_unavailable = math.ceil(int(limit[:-1]) * desired / 100) if limit.endswith("%") else int(limit)
    skipped = state.down | set(ignored)
    blocking = {pod.node for pod in state.pods if pod.node in skipped and (pod.terminating or not pod.ready)}
    live = [pod for pod in state.pods if pod.node not in skipped]
    all_created = len({pod.node for pod in state.pods} | skipped) >= desired
    if len(blocking) < max_unavailable or not all_created or any(pod.name not in available for pod in live):
        return None
    return max((pod for pod in live if not pod.updated), key=lambda pod: pod.node, default=None)


@dataclass
class _ConditionTimers:
    """How long conditions have been true without interruption, by the local clock, as node clocks may differ."""

    clock: Callable[[], float]
    since: dict[str, float] = field(default_factory=dict)

    def true_for(self, keys: Collection[str], seconds: float) -> set[str]:
        """The conditions that have been true for `seconds`."""
        now = self.clock()
        self.since = {key: self.since.get(key, now) for key in keys}
        return {key for key, since in self.since.items() if now - since >= seconds}


def _stall_reason(kubectl: Kubectl, state: State, waiting: list[Replica]) -> str:
    """The latest event of an unready pod, or else the failure event of the pods' controller."""
    # Report scheduled pods first: with anti-affinity, an unscheduled pod may only be waiting for them.
    for pod in sorted(waiting, key=lambda pod: not pod.node)[:MAX_EXAMINED_PODS]:
        if event := _last_event(kubectl, pod.item):
            return log_lines.sanitized(f"{event} ({pod})")
    event = _last_event(kubectl, state.owner)
    return log_lines.sanitized(event, admission.MAX_DETAIL) if event.startswith(_EVENT_FAILURES) else ""


def _last_event(kubectl: Kubectl, item: Object) -> str:
    metadata = item["metadata"]
    return pods.last_event(kubectl.events(metadata["namespace"], f"involvedObject.name={metadata['name']}"), metadata)


def require_admission(kubectl: Kubectl, workload: Workload) -> None:
    """Raise E2015 if the workload's controller reports that admission denies its pods.

    The report may be minutes old, so a dry run must confirm it. A webhook that is only unavailable may be starting.
    """
    metadata, status = workload["metadata"], workload.get("status") or {}
    lacks_daemons = status.get("currentNumberScheduled", 0) < status.get("desiredNumberScheduled", 0)
    report = _last_event(kubectl, workload) if lacks_daemons else condition(status, "ReplicaFailure").get("message", "")
    rejection = admission.rejection_in(report)
    if rejection and not rejection.unavailable and replacements.template_rejection(kubectl, cast(Json, workload)):
        raise rejection.error(f"a pod of {workload['kind']} {metadata['namespace']}/{metadata['name']}")


def _node_failure(state: State, initially_down: Collection[str]) -> str:
    """Why a node that is down aborts the rollout, or "" if the rollout can continue."""
    recreates = (state.workload["spec"].get("strategy") or {}).get("type") == "Recreate"
    for pod in state.pods if state.observed else ():
        # The updated pod may have broken its node. Continuing could break all other nodes too.
        if pod.node in state.down and pod.node not in initially_down and pod.updated and pod.containers:
            return f"node {pod.node} became NotReady after its pod {pod.name} was updated"
        if pod.node in state.down and recreates and not pod.updated:
            return f"{pod} cannot terminate because its node is down, which blocks the Recreate strategy"
    return ""


def _rollout_error(subject: str, namespace: str, reason: str) -> QuorumError:
    rejection = admission.rejection_in(reason)
    return QuorumError(
        "E2761",
        f"the rollout of {subject} failed: {reason}",
        rejection.fix if rejection else f"find the cause with kubectl -n {namespace} describe pods",
    )


def await_rollout(
    kubectl: Kubectl,
    kind: str,
    namespace: str,
    name: str,
    timeout: float,
    *,
    canary: bool = False,
    ignored: Collection[str] = (),
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> None:
    """Wait until a DaemonSet or Deployment has rolled out on all nodes that are up; with `canary`, on the first one.

    `timeout` is the time allowed without progress, so it need not grow with the cluster. Pods on `ignored` nodes may
    fail. Raises E2761 if an updated pod fails (within seconds if none works), E2015 if admission denies the pods, and
    E2762 after the timeout. A pod without a readiness probe counts as ready as soon as it starts, so such a workload
    needs minReadySeconds for crashes to be detected.
    """
    subject = f"{kind} {namespace}/{name}"
    ready_timers, failure_timers, stability = _ConditionTimers(clock), _ConditionTimers(clock), _ConditionTimers(clock)
    state = observe(kubectl, kind, namespace, name)
    initially_down, max_available, last_progress_at = {*state.down, *ignored}, 0, clock()
    while True:
        spec = state.workload["spec"]
        if spec.get("paused") or (is_on_delete(state.workload) and not canary):
            return  # the administrator controls this rollout
        running = [pod.name for pod in state.pods if pod.ready and not pod.terminating]
        available = ready_timers.true_for(running, spec.get("minReadySeconds", 0))
        monitored = [pod for pod in state.pods if pod.node not in state.down and pod.node not in ignored]
        updated = [pod for pod in monitored if state.observed and pod.updated and not pod.terminating]
        waiting = [pod for pod in updated if pod.name not in available]

        failures = {pod.name: (pod, container) for pod in updated if (container := failing_container(pod))}
        may_recover = len(updated) > len(waiting) and _is_transient([one for _pod, one in failures.values()])
        patience = min(RETRY_SECONDS, timeout * 0.75) if may_recover else FAILING_SECONDS
        failed = failure_timers.true_for(failures, patience)
        reason = _container_failure(kubectl, *failures[min(failed)]) if failed else _node_failure(state, initially_down)
        if reason:
            raise _rollout_error(subject, namespace, reason)

        if len(updated) - len(waiting) > max_available:
            max_available, last_progress_at = len(updated) - len(waiting), clock()
        pending, blocked = missing(state, available, ignored), blocked_pod(state, available, ignored)
        # Require the same result twice: a rollout looks complete between deleting a pod and creating the next.
        confirmed = stability.true_for(["done"] if not pending else [blocked.name] if blocked else [], INTERVAL_SECONDS)
        if (confirmed and not pending) or (canary and max_available):
            return
        if confirmed and blocked and not canary:
            kubectl.delete("pod", [blocked.name], namespace)

        stalled_seconds = clock() - last_progress_at
        progress.report(f"Rollout of {subject}: {max_available} of {len(monitored)} pods updated")
        if pending and state.observed and not waiting and stalled_seconds >= FAILING_SECONDS:
            require_admission(kubectl, state.workload)
        if pending and stalled_seconds >= min(STALLED_SECONDS, timeout):
            reason = _stall_reason(kubectl, state, waiting)
            if reason.startswith(_EVENT_FAILURES) and not any(pod.terminating for pod in monitored):
                raise _rollout_error(subject, namespace, reason)
            if stalled_seconds >= timeout:
                reasons = "; ".join(filter(None, [*pending[:3], reason]))
                raise QuorumError(
                    "E2762",
                    f"the rollout of {subject} made no progress for {timeout:g} s: {reasons}",
                    f"find the cause with kubectl -n {namespace} describe pods",
                )
        sleep(INTERVAL_SECONDS * max(1, len(state.pods) // PODS_PER_SECOND))
        state = observe(kubectl, kind, namespace, name)

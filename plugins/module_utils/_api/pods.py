# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The state of pods, and the reasons why they do not run."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import TypedDict, cast

from .._core import log_lines
from .kubectl import Kubectl, event_time
from .lists import path_of
from .schema import Event, Metadata, Pod, PodStatus, condition, of_kind

#: How long a pod may take to start. The shorter limit applies once it reports an error.
STARTUP_SECONDS, ERROR_SECONDS = 120, 20
MAX_REPORTED_PODS = 20
#: The longest interval between two events of a probe that keeps failing.
PROBE_EVENT_SECONDS = 330
MAX_QUERIED_PODS = 100
MAX_SAMPLED_PODS = 1000
#: The longest back-off of a controller whose pods are rejected.
RETRY_SECONDS = 1000
SANDBOX_CHANGED = "SandboxChanged"  # a normal event, which repeats if the CNI plugin cannot remove the old sandbox
_UNBOUND_CLAIM_REASONS = ("FailedBinding", "ProvisioningFailed", "ExternalProvisioning")
# Reasons that every pod reports during a normal start.
_STARTUP_REASONS = (
    "PodSandboxNotReady",
    "ContainerCreating",
    "PodInitializing",
    "ContainersNotReady",
    "ContainersNotInitialized",
)


class PodProblem(TypedDict, total=False):
    """A pod that does not start or become ready.

    - `pod`: the namespace/name of the pod's workload, or of the pod itself if it has none
    - `owned`: whether a workload owns the pod
    - `message`: the reason that Kubernetes reports
    - `running`: whether the containers are running, but a probe fails
    """

    pod: str
    owned: bool
    node: str
    message: str
    running: bool


def is_ready(pod: Pod) -> bool:
    return condition(pod.get("status"), "Ready").get("status") == "True"


def is_finished(pod: Pod) -> bool:
    """Whether the pod has completed, failed or been evicted."""
    return (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")


def is_terminating(pod: Pod) -> bool:
    return bool(pod["metadata"].get("deletionTimestamp"))


def has_probe(pod: Pod) -> bool:
    """Whether the pod is not ready for a while after the restart of a kubelet before 1.35."""
    return any("readinessProbe" in one or "startupProbe" in one for one in pod["spec"].get("containers") or ())


def node_name(pod: Pod) -> str:
    """The pod's node, or "" if it is not scheduled."""
    return (pod.get("spec") or {}).get("nodeName") or ""


def on_node(kubectl: Kubectl, node: str) -> list[Pod]:
    return cast("list[Pod]", list(kubectl.each("/api/v1/pods", fields=f"spec.nodeName={node}")))


def stranded(pods: Iterable[Pod]) -> list[str]:
    """The first pods that hold an identity or a volume, and so have no successor while their node is down."""
    names = []
    for pod in pods:
        kinds = {owner.get("kind") for owner in pod["metadata"].get("ownerReferences") or ()}
        if not is_finished(pod) and "DaemonSet" not in kinds and ("StatefulSet" in kinds or _claim_names(pod)):
            names.append(f"{pod['metadata']['namespace']}/{pod['metadata']['name']}")
    return sorted(names)[:MAX_REPORTED_PODS]


def sample(kubectl: Kubectl, namespace: str = "", selector: str = "", fields: str = "") -> Iterator[Pod]:
    """The first pods of a list, for a diagnosis that needs only examples. Pages are read on demand."""
    return cast("Iterator[Pod]", islice(kubectl.each(path_of("pods", namespace), selector, fields), MAX_SAMPLED_PODS))


def waiting(kubectl: Kubectl, pods: Iterable[Pod], warnings: Sequence[Event], now: float) -> list[PodProblem]:
    """The Pending pods that should be running by now, with reasons such as Unschedulable or ErrImagePull."""
    overdue: list[tuple[Pod, str]] = []
    for pod in pods:
        error = reason(pod.get("status") or {})
        if now - parse_time(pod["metadata"]["creationTimestamp"]) >= (ERROR_SECONDS if error else STARTUP_SECONDS):
            overdue.append((pod, error))
            if len(overdue) == MAX_REPORTED_PODS:
                break
    unbound = [pod for pod, error in overdue if _claim_names(pod) and (not error or "PersistentVolumeClaims" in error)]
    claim_events = kubectl.events(fields="involvedObject.kind=PersistentVolumeClaim") if unbound else []
    problems = []
    for pod, error in overdue:
        error = (_unbound_claim_reason(pod, claim_events) if pod in unbound else "") or error
        problems.append(_pod_problem(pod, error or last_event(warnings, pod["metadata"]) or "no reason given"))
    return problems


def rejected_pods(kubectl: Kubectl, warnings: Sequence[Event], now: float) -> list[PodProblem]:
    """The controllers whose pods the API server rejects, for example because of a quota or an admission policy."""
    failed = _latest_by_controller([event for event in warnings if event.get("reason") == "FailedCreate"])
    successes = kubectl.each(path_of("events"), fields="reason=SuccessfulCreate") if failed else ()
    created = _latest_by_controller(cast("Iterable[Event]", successes))
    return [
        PodProblem(pod=name, owned=True, node="", message=log_lines.sanitized(message.rpartition(" is forbidden: ")[2]))
        for name, (failed_at, message) in failed.items()
        if failed_at > max(now - RETRY_SECONDS, created.get(name, (0, ""))[0])
    ][:MAX_REPORTED_PODS]


def _latest_by_controller(events: Iterable[Event]) -> dict[str, tuple[int, str]]:
    """The time and message of each controller's latest event."""
    latest: dict[str, tuple[int, str]] = {}
    for event in filter(event_time, events):
        controller = event["involvedObject"]
        name = f"{controller.get('namespace')}/{_workload_name(controller.get('kind'), controller.get('name', ''))}"
        latest[name] = max(latest.get(name, (0, "")), (parse_time(event_time(event)), str(event.get("message"))))
    return latest


def not_ready(kubectl: Kubectl, events: Sequence[Event], now: float) -> list[PodProblem]:
    """The started pods whose probe has been failing for minutes, or whose sandbox the kubelet cannot replace."""
    messages: dict[tuple[str, str], Event] = {}  # by namespace and name, oldest first
    for event in sorted(filter(event_time, events), key=event_time):
        is_recent = now - parse_time(event_time(event)) < PROBE_EVENT_SECONDS
        if is_recent and event.get("reason") in ("Unhealthy", SANDBOX_CHANGED):
            key = str(event["involvedObject"].get("namespace")), str(event["involvedObject"].get("name"))
            messages.pop(key, None)
            messages[key] = event
    # System pods first, then the newest events: older events may belong to deleted pods.
    newest_first = list(reversed(messages))
    keys = sorted(newest_first, key=lambda key: not key[0].startswith("kube-"))[:MAX_QUERIED_PODS]
    references = [
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": namespace, "name": name}}
        for namespace, name in keys
    ]
    problems: list[PodProblem] = []
    for pod in of_kind(kubectl.get_all(references), Pod) if references else ():
        last = messages.get((pod["metadata"]["namespace"], pod["metadata"]["name"]))
        if last and _stays_unready(pod, now):
            problems.append({**_pod_problem(pod, str(last.get("message"))), "running": last["reason"] == "Unhealthy"})
    return problems[:MAX_REPORTED_PODS]


def _stays_unready(pod: Pod, now: float) -> bool:
    status = pod.get("status") or {}
    ready = condition(status, "Ready")
    if status.get("phase") != "Running" or ready.get("status") != "False" or reason(status):
        return False
    return now - parse_time(ready["lastTransitionTime"]) > STARTUP_SECONDS


def _pod_problem(pod: Pod, message: str) -> PodProblem:
    metadata = pod["metadata"]
    name = f"{metadata['namespace']}/{owner(metadata) or metadata['name']}"
    return PodProblem(pod=name, owned=bool(owner(metadata)), node=node_name(pod), message=log_lines.sanitized(message))


def _claim_names(pod: Pod) -> list[str]:
    volumes = (pod.get("spec") or {}).get("volumes") or []
    return [one["persistentVolumeClaim"]["claimName"] for one in volumes if one.get("persistentVolumeClaim")]


def _unbound_claim_reason(pod: Pod, events: Sequence[Event]) -> str:
    """Why one of the pod's claims is not bound, or "" if the events give no reason."""
    for name in _claim_names(pod):
        event = last_event(events, {"namespace": pod["metadata"]["namespace"], "name": name})
        if event.startswith(_UNBOUND_CLAIM_REASONS):
            return f"PersistentVolumeClaim {name} is not bound: {event}"
    return ""


def parse_time(text: str) -> int:
    """An API timestamp in whole epoch seconds, because only some of them have microseconds."""
    return int(log_lines.epoch(text))


def reason(status: PodStatus) -> str:
    """Why a pod's containers cannot start, or "" if its status reports no error."""
    containers = [*(status.get("initContainerStatuses") or []), *(status.get("containerStatuses") or [])]
    states = [(one.get("state") or {}).get("waiting") or {} for one in containers]
    reports = [(one.get("reason", ""), one.get("message")) for one in states]
    reports += [(one.get("reason", ""), one.get("message")) for one in status.get("conditions") or []]
    return next((f"{name}: {message}" for name, message in reports if message and name not in _STARTUP_REASONS), "")


def owner(metadata: Metadata) -> str:
    """The name of the workload that owns a pod, or "" for a bare or static pod."""
    references = metadata.get("ownerReferences")
    return _workload_name(references[0].get("kind"), references[0].get("name", "")) if references else ""


def _workload_name(kind: str | None, name: str) -> str:
    """The workload name for an owner: the Deployment's name for a ReplicaSet, and "" for a Node (static pod)."""
    return {"ReplicaSet": name.rpartition("-")[0], "Node": ""}.get(str(kind), name)


def last_event(events: Sequence[Event], metadata: Metadata) -> str:
    """The reason and message of an object's latest event, or "" if it has none."""
    key = (metadata["namespace"], metadata["name"])
    related = [
        one for one in events if (one["involvedObject"].get("namespace"), one["involvedObject"].get("name")) == key
    ]
    last = max(related, key=event_time, default=Event())
    return f"{last.get('reason', '')}: {last['message']}" if last.get("message") else ""

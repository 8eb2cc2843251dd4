"""The reason why a pod does not start comes from its status or its events."""

from __future__ import annotations

import calendar
import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._api import pods
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

NOW = calendar.timegm((2026, 12, 23, 11, 0, 0))
LATE = {"type": "Ready", "status": "False", "reason": "ContainersNotReady", "message": "containers with unready status"}
PULLING = {"containerStatuses": [{"state": {"waiting": {"reason": "ErrImagePull", "message": "not found"}}}]}
NO_ROOM = {"conditions": [{"reason": "Unschedulable", "message": "0/5 nodes are available"}]}
CREATING = {"containerStatuses": [{"state": {"waiting": {"reason": "ContainerCreating"}}}], "conditions": [LATE]}


def pod(
    name: str, created: str, status: dict[str, object], node: str = "", owner: tuple[str, str] | None = None
) -> dict[str, object]:
    """A pod that has not started."""
    metadata: dict[str, object] = {"namespace": "shop", "name": name, "creationTimestamp": f"2026-12-23T{created}Z"}
    if owner:
        metadata["ownerReferences"] = [{"kind": owner[0], "name": owner[1]}]
    return {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": node}, "status": status}


def test_a_pod_that_cannot_start_has_a_reason() -> None:
    about = {"involvedObject": {"namespace": "shop", "name": "c-x"}}
    events = [
        {"lastTimestamp": "2026-12-23T10:59:00Z", "reason": "FailedMount", "message": "no such secret", **about},
        {"lastTimestamp": "2026-12-23T10:58:00Z", "reason": "Other", "message": "before", **about},
    ]
    runner = FakeRunner()
    waiting = [
        pod("a", "10:59:30", PULLING, "w1"),
        pod("b-5d4f-x", "10:00:00", NO_ROOM, owner=("ReplicaSet", "b-5d4f")),
        pod("c-x", "10:00:00", CREATING, owner=("DaemonSet", "c")),
        pod("d", "10:00:00", {}),
    ]
    young = [pod("e", "10:59:00", CREATING), pod("f", "10:59:50", NO_ROOM)]
    assert pods.waiting(Kubectl(runner), [*waiting, *young], events, NOW) == [
        {"pod": "shop/a", "owned": False, "node": "w1", "message": "ErrImagePull: not found"},
        {"pod": "shop/b", "owned": True, "node": "", "message": "Unschedulable: 0/5 nodes are available"},
        {"pod": "shop/c", "owned": True, "node": "", "message": "FailedMount: no such secret"},
        {"pod": "shop/d", "owned": False, "node": "", "message": "no reason given"},
    ]
    assert runner.calls == [], "one question for each pod would take too long"


def test_a_static_pod_has_its_own_name() -> None:
    assert pods.owner({"ownerReferences": [{"kind": "Node", "name": "cp1"}]}) == ""


def test_an_unbound_claim_explains_a_pending_pod() -> None:
    unbound = {
        "conditions": [{"reason": "Unschedulable", "message": "pod has unbound immediate PersistentVolumeClaims"}]
    }
    claimant = pod("db-0", "10:00:00", unbound)
    claimant["spec"] = {"volumes": [{"emptyDir": {}}, {"persistentVolumeClaim": {"claimName": "data"}}]}

    def message(reason: str) -> str:
        about = {"namespace": "shop", "name": "data"}
        event = {"lastTimestamp": "1", "involvedObject": about, "reason": reason, "message": "no storage class is set"}
        runner = FakeRunner().on("kubectl get events", Result(0, json.dumps({"items": [event]})))
        (found,) = pods.waiting(Kubectl(runner), [claimant], [], NOW)
        assert "fieldSelector=involvedObject.kind%3DPersistentVolumeClaim" in runner.lines()[0]
        return str(found["message"])

    assert message("FailedBinding") == "PersistentVolumeClaim data is not bound: FailedBinding: no storage class is set"
    assert message("WaitForFirstConsumer").startswith("Unschedulable: ")


FORBIDDEN = '(combined from similar events): Error creating: pods "web-1" is forbidden: exceeded quota'


def test_pods_that_the_api_server_rejects_are_reported() -> None:
    def event(name: str, time: str, message: str = "exceeded quota") -> dict[str, object]:
        made_by = {"kind": "ReplicaSet", "namespace": "shop", "name": f"{name}-5d4f"}
        times = {"lastTimestamp": f"2026-12-23T{time}Z"}
        return {"reason": "FailedCreate", "involvedObject": made_by, "message": message, **times}

    failed = [event("web", "10:50:00", "first"), event("web", "10:59:00", FORBIDDEN), event("corrected", "10:58:00")]
    failed.append(event("deleted", "10:20:00"))
    runner = FakeRunner().on(
        "kubectl get events --field-selector=reason=SuccessfulCreate",
        Result(0, json.dumps({"items": [event("corrected", "10:58:00")]})),
    )
    assert pods.rejected_pods(Kubectl(runner), failed, NOW) == [
        {"pod": "shop/web", "owned": True, "node": "", "message": "exceeded quota"}
    ]


def test_a_running_unready_pod_has_its_probe_message() -> None:
    def event(name: str, time: str, message: str = "status 500") -> dict[str, object]:
        about = {"kind": "Pod", "namespace": "shop", "name": name}
        times = {"lastTimestamp": f"2026-12-23T{time}Z"}
        return {"reason": "Unhealthy", "involvedObject": about, "message": message, **times}

    def running(name: str, since: str, ready: str = "False", **more: object) -> dict[str, object]:
        condition = {"type": "Ready", "status": ready, "lastTransitionTime": f"2026-12-23T{since}Z", "message": "x"}
        status = {"phase": "Running", "conditions": [{**condition, "reason": "ContainersNotReady"}], **more}
        return pod(name, "09:00:00", status, "w1", ("StatefulSet", name[:-2]))

    events = [event("db-0", "10:59:00"), event("db-0", "10:50:00", "first")]
    events += [event(name, "10:59:00") for name in ("good-0", "new-0", "ends-0", "gone-0")]
    events.append(event("old-0", "10:20:00"))
    events.append({**event("cut-0", "10:59:00", "Pod sandbox changed"), "reason": "SandboxChanged"})
    there = [
        running("cut-0", "10:40:00"),
        running("db-0", "10:40:00"),
        running("good-0", "10:40:00", "True"),
        running("new-0", "10:59:00"),
        running("ends-0", "10:40:00", **PULLING),
        running("old-0", "10:40:00"),
    ]
    runner = FakeRunner().on("kubectl get -f -", Result(0, json.dumps({"items": there})))
    assert pods.not_ready(Kubectl(runner), events, NOW) == [
        {"pod": "shop/cut", "owned": True, "node": "w1", "running": False, "message": "Pod sandbox changed"},
        {"pod": "shop/db", "owned": True, "node": "w1", "running": True, "message": "status 500"},
    ]


def test_only_the_pods_that_events_name_are_read_and_system_pods_first() -> None:
    def event(namespace: str) -> dict[str, object]:
        about = {"namespace": namespace, "name": "a"}
        return {"reason": "Unhealthy", "involvedObject": about, "lastTimestamp": "2026-12-23T10:59:00Z"}

    runner = FakeRunner().on("kubectl get", Result(0, '{"items": []}'))
    pods.not_ready(Kubectl(runner), [event("kube-system"), *(event(f"n{number}") for number in range(200))], NOW)
    (call,) = runner.calls
    named = [one["metadata"]["namespace"] for one in json.loads(call.stdin or "")["items"]]
    assert (named[:2], len(named)) == (["kube-system", "n199"], pods.MAX_QUERIED_PODS)

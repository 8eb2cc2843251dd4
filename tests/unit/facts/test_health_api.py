"""Health probes that query an API server."""

from __future__ import annotations

import calendar
import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import removed_apis
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import Version
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import CORDONED
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import health_api
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import FailingObject, StaleLease
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

NOW = calendar.timegm((2026, 12, 23, 11, 0, 0))


def named(kind: str, name: str, **parts: object) -> dict[str, object]:
    """An API object."""
    return {"kind": kind, "metadata": {"name": name}, **parts}


def test_nodes_and_dns_as_the_api_server_knows_them() -> None:
    pressure = {"type": "DiskPressure", "status": "True", "message": "no room"}
    node = {
        "kind": "Node",
        "metadata": {"name": "w1", "creationTimestamp": "2026-12-23T11:00:00Z", "annotations": {CORDONED: "run 1"}},
        "spec": {"unschedulable": True},
        "status": {"conditions": [{"type": "Ready", "status": "True"}, pressure]},
    }
    runner = FakeRunner().on("kubectl get", Result(0, json.dumps({"items": [node]})))
    found = health_api.objects(Kubectl(runner), "")
    runner = FakeRunner().on("kubectl get", Result(0, '{"items": []}'))
    assert (found.created, found.nodes[0]["drained_for"]) == (NOW, "run")
    assert (found.needs_upgrade, found.removed_apis) == (False, [])
    assert (found.nodes[0]["ready"], found.nodes[0]["pressure"]) == (True, ["DiskPressure: no room"])
    assert (found.coredns_problems, health_api.pod_problems(Kubectl(runner))) == (
        ["the coredns Deployment does not exist"],
        [],
    )
    assert (found.scaled_to_zero, found.stale_leases, found.unavailable_apis) == ([], [], [])


def test_apis_that_the_target_version_no_longer_serves() -> None:
    def used(group: str, removed: str, times: int = 1) -> str:
        labels = f'group="{group}",removed_release="{removed}",resource="b",subresource="",version="v1"'
        return f"apiserver_requested_deprecated_apis{{{labels}}} {times}"

    metrics = [used("a", "1.37"), used("", "1.36"), used("x", "1.38"), used("y", ""), used("z", "1.37", 0)]
    assert removed_apis.in_metrics("\n".join(metrics), Version(1, 37, 1)) == ["a/v1/b", "v1/b"]
    assert removed_apis.in_metrics("\n".join(metrics), Version(1, 35, 0)) == []


def test_required_workloads_with_no_desired_pods() -> None:
    workloads = [
        named("Deployment", "coredns", spec={"replicas": 0}),
        named("Deployment", "other", spec={"replicas": 0}),
        named("DaemonSet", "kube-proxy", spec={}, status={"desiredNumberScheduled": 0}),
    ]
    assert health_api.scaled_to_zero(workloads) == [
        "Deployment coredns has 0 desired pods",
        "DaemonSet kube-proxy has 0 desired pods",
    ]
    workloads[0]["spec"] = {"replicas": 2}
    workloads[2]["status"] = {"desiredNumberScheduled": 5}
    assert health_api.scaled_to_zero(workloads) == []


def test_a_controller_with_a_stale_lease_is_down() -> None:
    def lease(name: str, time: str) -> dict[str, object]:
        return named("Lease", name, spec={"renewTime": f"2026-12-23T{time}.123456Z"})

    leases = [lease("kube-scheduler", "10:55:00"), lease("kube-controller-manager", "10:59:50"), lease("x", "09:00:00")]
    assert health_api.stale_leases(leases, NOW) == [StaleLease("kube-scheduler", 300)]


def test_a_long_lease_is_not_stale_before_it_expires():
    spec = {"renewTime": "2026-12-23T10:55:00.123456Z", "leaseDurationSeconds": 301}
    assert health_api.stale_leases([named("Lease", "kube-scheduler", spec=spec)], NOW) == []


def test_a_terminating_namespace_has_its_blocker() -> None:
    def namespace(name: str, deleted: str) -> dict[str, object]:
        kept = {"status": "True", "message": "finalizers remaining: a.b/c"}
        metadata = {"name": name, "deletionTimestamp": deleted} if deleted else {"name": name}
        return {"metadata": metadata, "status": {"conditions": [{"status": "False", "message": "no"}, kept]}}

    known = [namespace("old", "2026-12-23T10:40:00Z"), namespace("new", "2026-12-23T10:59:00Z"), namespace("good", "")]
    assert health_api.stuck_namespaces(known, NOW) == [FailingObject("old", "finalizers remaining: a.b/c")]


def test_an_unavailable_aggregated_api() -> None:
    def service(name: str, status: str) -> dict[str, object]:
        said = {"type": "Available", "status": status, "message": "no endpoints"}
        return named("APIService", name, status={"conditions": [said]})

    found = health_api.unavailable_apis([service("v1.apps", "True"), service("v1beta1.metrics.k8s.io", "False")])
    assert found == [FailingObject("v1beta1.metrics.k8s.io", "no endpoints")]


def test_a_required_webhook_needs_a_working_service(monkeypatch: pytest.MonkeyPatch) -> None:
    def webhook(name: str, **more: object) -> dict[str, object]:
        return {"name": name, "clientConfig": {"service": {"namespace": "a", "name": name}}, **more}

    hooks = [webhook("gone"), webhook("deaf"), webhook("good"), webhook("x", failurePolicy="Ignore")]
    hooks += [webhook("headless"), {"name": "outside", "clientConfig": {"url": "https://hook.example.com"}}]
    services = [
        {"metadata": {"namespace": "a", "name": name}, "spec": {"clusterIP": name}} for name in ("deaf", "good", "x")
    ]
    services.append({"metadata": {"namespace": "a", "name": "headless"}, "spec": {"clusterIP": "None"}})
    runner = FakeRunner().on("kubectl get services --all-namespaces", Result(0, json.dumps({"items": services})))
    said = {("deaf", 443): "refused", ("good", 443): ""}
    monkeypatch.setattr(health_api.tcp, "connect", lambda *place: said[place])
    assert health_api.unreachable_webhooks(Kubectl(runner), [{"webhooks": hooks}, {}]) == [
        FailingObject("gone", "service a/gone: not found"),
        FailingObject("deaf", "service a/deaf: refused"),
    ]
    assert health_api.unreachable_webhooks(Kubectl(FakeRunner()), []) == [], "no service is asked for"


def test_a_failing_webhook_that_blocks_all_pods() -> None:
    said = (
        'Error from server (InternalError): Internal error occurred: failed calling webhook "a.b.c": failed to call '
        'webhook: Post "https://a.b.svc:443/?timeout=10s": service "a" not found'
    )
    runner = FakeRunner().on("kubectl create --raw", Result(1, "", said))
    assert health_api.blocking_webhook(Kubectl(runner)) == FailingObject(
        "a.b.c", 'Post "https://a.b.svc:443/?timeout=10s": service "a" not found'
    )
    assert "dryRun=All" in runner.lines()[0], "nothing is made"
    assert json.loads(runner.calls[0].stdin or "")["kind"] == "Pod"
    denied = Result(1, "", 'admission webhook "a.b.c" denied the request: no label')
    assert health_api.blocking_webhook(Kubectl(FakeRunner().on("kubectl create", denied))) is None, (
        "it answers, and has its reason"
    )
    assert health_api.blocking_webhook(Kubectl(FakeRunner().on("kubectl create", Result(0, "{}")))) is None


def test_a_request_that_never_reached_admission_is_not_a_working_webhook() -> None:
    runner = FakeRunner().on("create --raw", Result(1, "", "Unable to connect to the server: i/o timeout"))
    with pytest.raises(QuorumError, match="E2011"):
        health_api.blocking_webhook(Kubectl(runner))


def test_many_pending_pods_are_neither_all_read_nor_hide_a_system_pod() -> None:
    def page(namespace: str, count: int, token: str) -> Result:
        metadata = {"namespace": namespace, "name": "a", "creationTimestamp": "2020-01-01T00:00:00Z"}
        return Result(0, json.dumps({"metadata": {"continue": token}, "items": [{"metadata": metadata}] * count}))

    runner = FakeRunner().on("get", Result(0, "{}")).on("get pods -n kube-system", page("kube-system", 1, ""))
    runner.on("get pods --all-namespaces", page("batch", 500, "more"), Result(1, "", "read too far"))
    assert [one["pod"] for one in health_api.pod_problems(Kubectl(runner))[:2]] == ["kube-system/a", "batch/a"]

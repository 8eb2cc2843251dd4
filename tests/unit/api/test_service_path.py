"""The diagnosis of a Service names the first failing step, and what was observed there."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import service_path
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, listing

Json = dict[str, object]


def service(**spec: object) -> Json:
    """The Service shop/web, which selects two pods."""
    ports = [{"port": 80, "targetPort": "http"}]
    found = {"selector": {"app": "web"}, "clusterIP": "10.96.0.9", "ports": ports, **spec}
    return {"kind": "Service", "metadata": {"namespace": "shop", "name": "web"}, "spec": found}


def pod(name: str, ready: bool = True, label: str = "web", **status: object) -> Json:
    """A pod on w1 that listens on port 8080."""
    ports = [{"name": "http", "containerPort": 8080}]
    condition = {"type": "Ready", "status": str(ready)}
    return {
        "kind": "Pod",
        "metadata": {"namespace": "shop", "name": name, "labels": {"app": label}},
        "spec": {"nodeName": "w1", "containers": [{"name": "web", "ports": ports}]},
        "status": {"podIP": f"10.244.1.{len(name)}", "conditions": [condition], **status},
    }


def examine(
    monkeypatch: pytest.MonkeyPatch,
    *objects: Json,
    closed: str = "",
    message: str = "connection refused",
    dns: str = "",
    name: str = "shop/web",
    runner: FakeRunner | None = None,
) -> Json:
    """Diagnose the Service in a network where one address is unreachable."""
    monkeypatch.setattr(
        service_path.tcp, "connect", lambda address, port: message if f"{address}:{port}" == closed else ""
    )
    monkeypatch.setattr(service_path.dns, "lookup_error", lambda _server, _name: dns)
    runner = runner or FakeRunner()
    runner.on("kubectl get", listing(*objects))
    runner.on("kubectl get events --field-selector=type=Warning", Result(0, '{"items": []}'))
    elsewhere = {"metadata": {"namespace": "store", "name": "cart"}}
    items = [elsewhere] if name.endswith("cart") else []
    runner.on("kubectl get services --all-namespaces", Result(0, json.dumps({"items": items})))
    return service_path.examine(Kubectl(runner), name, "10.96.0.10", "cluster.local")


def test_a_working_service(monkeypatch: pytest.MonkeyPatch) -> None:
    found = examine(monkeypatch, service(), pod("a"), pod("bb", ready=False))
    path = "web.shop.svc.cluster.local, 10.96.0.9, 1 of 2 pods are ready"
    assert found == {"name": "shop/web", "path": path}


def endpoints(*found: str) -> Json:
    """The endpoints of the Service shop/web."""
    labels = {"kubernetes.io/service-name": "web"}
    return {"kind": "EndpointSlice", "metadata": {"labels": labels}, "endpoints": [{"addresses": list(found)}]}


def test_a_service_without_a_selector(monkeypatch: pytest.MonkeyPatch) -> None:
    found = examine(monkeypatch, service(selector=None), endpoints("10.0.0.7", "10.0.0.8"))
    assert found["path"] == "web.shop.svc.cluster.local, 10.96.0.9, 10.0.0.7, 10.0.0.8"
    other = service(selector=None, clusterIP=None, externalName="db.example.com", ports=[])
    assert examine(monkeypatch, other)["path"] == "web.shop.svc.cluster.local, db.example.com"


def test_a_service_for_external_clients(monkeypatch: pytest.MonkeyPatch) -> None:
    wanted = service(type="LoadBalancer")
    assert "external IP is pending" in str(examine(monkeypatch, wanted, pod("a"))["error"])
    wanted["status"] = {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}}
    assert examine(monkeypatch, wanted, pod("a"))["path"]


@pytest.mark.parametrize(
    ("objects", "options", "error"),
    [
        ([service(selector=None)], {}, "no selector and no endpoints"),
        (
            [service(selector=None, externalName="db.example.com")],
            {"dns": "no such name"},
            "db.example.com: no such name",
        ),
        ([], {"name": "a/shop/web"}, "not a valid Service name"),
        ([service()], {"name": "shop/wep"}, "did you mean web?"),
        ([service()], {"name": "shop/cart"}, "store/cart"),
        ([], {}, "shop has no Services"),
        (
            [service(), pod("a", label="wep")],
            {},
            "app=web; pods in the namespace are labeled app=wep",
        ),
        (
            [service(), pod("a", phase="Failed")],
            {},
            "app=web; pods in the namespace are labeled app=web",
        ),
        (
            [service(ports=[{"port": 80, "targetPort": "web"}]), pod("a")],
            {},
            "named web; named ports: http (8080)",
        ),
        (
            [service(ports=[{"port": 80}]), pod("a")],
            {"closed": "10.244.1.1:80"},
            "its pod a refuses connections: nothing listens on port 80",
        ),
        (
            [service(), pod("a")],
            {"closed": "10.244.1.1:8080", "message": "no answer"},
            "pod a is unreachable on port 8080",
        ),
        (
            [service(), pod("a")],
            {"closed": "10.96.0.9:80"},
            "cluster IP 10.96.0.9:80",
        ),
        ([service(), pod("a")], {"dns": "no answer"}, "web.shop.svc.cluster.local: no answer"),
    ],
)
def test_the_first_broken_link(
    monkeypatch: pytest.MonkeyPatch, objects: list[Json], options: dict[str, str], error: str
) -> None:
    found = examine(monkeypatch, *objects, **options)  # type: ignore[arg-type]  # the runner is not among them
    assert error in str(found["error"])
    assert found["fix"]


def test_rejected_pods_explain_a_service_without_endpoints(monkeypatch: pytest.MonkeyPatch) -> None:
    refused = [{"pod": "shop/web", "message": "exceeded quota: small"}]
    monkeypatch.setattr(service_path.pods, "rejected_pods", lambda *_unused: refused)
    found = examine(monkeypatch, service())
    assert str(found["error"]).endswith("shop/web: exceeded quota: small")
    assert "rejection" in str(found["fix"])


def test_a_network_policy_that_may_block_clients_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    def policy(name: str, **labels: str) -> Json:
        return {"kind": "NetworkPolicy", "metadata": {"name": name}, "spec": {"podSelector": {"matchLabels": labels}}}

    policies = policy("others", app="db"), policy("all")
    found = examine(monkeypatch, service(), pod("a"), *policies, closed="10.244.1.1:8080", message="no answer")
    assert "NetworkPolicy all " in str(found["fix"])


def test_a_pod_that_is_not_ready_has_its_last_log_line(monkeypatch: pytest.MonkeyPatch) -> None:
    ended = {"name": "web", "ready": False, "lastState": {"terminated": {"exitCode": 3}}}
    runner = FakeRunner().on("kubectl logs --previous", Result(0, "starting\nfatal: no database\n"))
    found = examine(monkeypatch, service(), pod("a", ready=False, containerStatuses=[ended]), runner=runner)
    assert found["error"] == "none of its 1 pods is ready: a: container web exited with code 3: fatal: no database"
    assert found["nodes"] == ("w1",)
    message = {"reason": "Unhealthy", "message": "Readiness probe failed: status 500"}
    event = {"lastTimestamp": "1", "involvedObject": {"namespace": "shop", "name": "a"}, **message}
    rule = "kubectl get events -n shop --field-selector=type=Warning"
    runner = FakeRunner().on(rule, Result(0, json.dumps({"items": [event]})))
    found = examine(monkeypatch, service(), pod("a", ready=False), runner=runner)
    assert str(found["error"]).endswith("a: Unhealthy: Readiness probe failed: status 500")

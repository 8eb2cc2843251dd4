"""A drain finishes when the pods are gone, or reports what blocks them. A failed drain uncordons the node."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.drainer import Drainer
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import (
    CORDONED,
    MAINTENANCE,
    RUN,
    Policy,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget, leader_lease, node, pod
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

Json = dict[str, Any]

TOO_MANY = Result(
    1, "", "Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget."
)

LEASE = "kubectl get lease kube-controller-manager"
CONTROL_PLANE = {"node-role.kubernetes.io/control-plane": ""}
NOT_FOUND = Result(1, "", 'Error from server (NotFound): nodes "w1" not found')


class FakeNode:
    """A node w1 whose pods terminate `lifetime` seconds after their eviction. Budgets protect the pods in `kept`."""

    def __init__(self, *pods: Json, cordoned: bool = False, purpose: str = "", lifetime: float = 2.0) -> None:
        self.clock = FakeClock()
        self.pods = list(pods)
        self.node = node("w1", unschedulable=cordoned, annotations={CORDONED: purpose} if purpose else {})
        self.kept: dict[str, float] = {}
        self.evictions: list[str] = []
        self.budgets: list[Json] = []
        self.others: list[Json] = []
        self.first_eviction_at: float | None = None
        self._ends: dict[str, float] = {}
        self._lifetime = lifetime
        self.runner = (
            FakeRunner()
            .on("kubectl get node w1", self._get)
            .on("kubectl get nodes", lambda _argv, _stdin: Result(0, json.dumps({"items": [self.node, *self.others]})))
            .on("kubectl get lease", NOT_FOUND)
            .on("kubectl get replicasets", NOT_FOUND)
            .on("kubectl get daemonsets", NOT_FOUND)
            .on("kubectl get statefulsets", NOT_FOUND)
            .on("kubectl delete node w1", self._delete)
            .on("kubectl get --raw", self._raw)
            .on("kubectl create --raw", self._evict)
            .on("kubectl patch node w1", self._patch)
        )

    def drainer(
        self, timeout: float = 60, check_mode: bool = False, policy: Policy | None = None, purpose: str = RUN
    ) -> Drainer:
        """Return a drainer for this node."""
        kubectl = Kubectl(self.runner, clock=self.clock, sleep=self.clock.sleep)
        return Drainer(kubectl, "w1", policy or Policy(), timeout, check_mode, purpose, self.clock, self.clock.sleep)

    def meanwhile(self, drainer: Drainer, other: Callable[[], None]) -> None:
        """Run a concurrent action during the drainer's first sleep."""
        others = [other]

        def sleep(seconds: float) -> None:
            self.clock.sleep(seconds)
            if others:
                others.pop()()

        drainer.sleep = sleep

    @property
    def mark(self) -> str:
        """The owner of the cordon."""
        return str(self.node["metadata"]["annotations"].get(CORDONED, ""))

    @property
    def cordoned(self) -> bool:
        """Whether the node is cordoned."""
        return bool(self.node and self.node["spec"].get("unschedulable"))

    def _get(self, _argv: list[str], _stdin: str | None) -> Result:
        return Result(0, json.dumps(self.node)) if self.node else NOT_FOUND

    def _delete(self, _argv: list[str], _stdin: str | None) -> Result:
        self.node = {}
        return Result(0)

    def _raw(self, argv: list[str], _stdin: str | None) -> Result:
        if "poddisruptionbudgets" in argv[-1]:
            return Result(0, json.dumps({"items": self.budgets}))
        if "webhookconfigurations" in argv[-1] or "csinodes" in argv[-1] or argv[-1].startswith("/api/v1/nodes?"):
            return Result(0, '{"items": []}')
        assert argv[-1].startswith("/api/v1/pods?fieldSelector=spec.nodeName%3Dw1&")
        self.pods = [one for one in self.pods if self._ends.get(one["metadata"]["name"], 1e9) > self.clock()]
        return Result(0, json.dumps({"items": self.pods}))

    def _evict(self, argv: list[str], stdin: str | None) -> Result:
        body = json.loads(stdin or "")
        name = body["metadata"]["name"]
        assert argv[-3] == f"/api/v1/namespaces/default/pods/{name}/eviction"
        if self.kept.get(name, 0) > self.clock():
            return TOO_MANY
        if not self.evictions:
            self.first_eviction_at = self.clock()
        self.evictions.append(name)
        self._ends[name] = self.clock() + self._lifetime
        one = next(one for one in self.pods if one["metadata"]["name"] == name)
        one["metadata"]["deletionTimestamp"] = "2026-11-29T00:00:00Z"
        return Result(0)

    def _patch(self, argv: list[str], stdin: str | None) -> Result:
        assert "--type=merge" in argv
        patch = json.loads(stdin or "")
        if "spec" not in patch:  # see test_workload_gate.py
            return Result(0)
        if "taints" in patch["spec"]:
            self.node["spec"]["taints"] = patch["spec"]["taints"]
            return Result(0)
        self.node["spec"]["unschedulable"] = patch["spec"]["unschedulable"]
        mark = patch["metadata"]["annotations"][CORDONED]
        self.node["metadata"]["annotations"] = {CORDONED: mark} if mark else {}
        return Result(0)


def test_a_drained_node_is_cordoned_and_its_pods_are_gone() -> None:
    host = FakeNode(pod("web"), pod("db", controller="StatefulSet"), pod("flannel", controller="DaemonSet"))
    drainer = host.drainer()
    assert sorted(drainer.drain()) == ["default/db", "default/web"]
    assert [one["metadata"]["name"] for one in host.pods] == ["flannel"]
    assert host.cordoned
    assert drainer.steps[0] == "cordon w1"


@pytest.mark.parametrize("cordoned", [False, True])
@pytest.mark.parametrize(
    ("election", "timeout", "delay", "codes"),
    [(19, 300, 29, []), (999, 9, 9, ["W2506"])],
)
def test_evictions_wait_a_limited_time_for_the_controller_manager(cordoned, election, timeout, delay, codes):
    host = FakeNode(pod("web"), cordoned=cordoned)
    start, drainer = host.clock(), host.drainer(timeout)
    host.runner.on(LEASE, lambda *_: Result(0, json.dumps(leader_lease(election, host.clock() - start))))
    assert drainer.drain() == ["default/web"]
    assert host.first_eviction_at == start + delay
    assert [warning.split()[0] for warning in drainer.warnings] == codes


def test_a_pod_is_waited_for_until_it_is_gone() -> None:
    host = FakeNode(pod("slow"), lifetime=45.0)
    started = host.clock()
    host.drainer().drain()
    assert host.clock() - started >= 45


def test_a_refused_eviction_is_retried_until_the_budget_allows_it() -> None:
    host = FakeNode(pod("web"))
    host.kept["web"] = host.clock() + 20
    assert host.drainer().drain() == ["default/web"]
    assert host.evictions == ["web"]


def test_a_failed_drain_names_the_budget_and_uncordons_the_node() -> None:
    host = FakeNode(pod("web", labels={"app": "web"}), pod("free"))
    host.kept["web"] = 1e12
    host.budgets = [budget("web", {"matchLabels": {"app": "web"}}, 0, 1, 1)]
    with pytest.raises(QuorumError) as caught:
        host.drainer().drain()
    assert str(caught.value).startswith(
        "E2502 the drain of w1 timed out after 60 s: default/web: blocked by PodDisruptionBudget default/web "
        "(0 disruptions allowed, 1 healthy, 1 desired). Fix: "
    )
    assert not host.cordoned
    assert host.evictions == ["free"]


def test_a_failed_drain_leaves_an_administrators_cordon() -> None:
    host = FakeNode(pod("web"), cordoned=True)
    host.kept["web"] = 1e12
    with pytest.raises(QuorumError):
        host.drainer().drain()
    assert host.cordoned


def test_a_node_in_maintenance_is_uncordoned_only_by_maintenance() -> None:
    host = FakeNode(pod("web"))
    host.drainer(purpose=MAINTENANCE).drain()
    host.drainer().drain()
    host.drainer().uncordon(own_cordon_only=True)
    assert host.cordoned
    host.drainer(purpose=MAINTENANCE).uncordon(own_cordon_only=True)
    assert not host.cordoned


@pytest.mark.parametrize("left", [RUN, f"{RUN} 4711"])
def test_the_cordon_of_a_killed_run_is_taken_over_and_removed(left: str) -> None:
    host = FakeNode(pod("web"), cordoned=True, purpose=left)
    drainer = host.drainer()
    assert drainer.drain() == ["default/web"]
    assert drainer.steps == ["evict default/web"]
    assert host.mark == f"{RUN} {drainer.name}"
    host.drainer().uncordon(own_cordon_only=True)
    assert not host.cordoned


def test_maintenance_takes_over_what_a_killed_run_left() -> None:
    host = FakeNode(pod("web"), cordoned=True, purpose=RUN)
    host.drainer(purpose=MAINTENANCE).drain()
    host.drainer().uncordon(own_cordon_only=True)
    assert host.cordoned


def test_the_drain_of_a_killed_run_yields_to_the_next_one() -> None:
    host = FakeNode(pod("web"))
    host.kept["web"] = 1e12
    killed, later = host.drainer(), host.drainer()
    host.meanwhile(killed, later.cordon)
    with pytest.raises(QuorumError, match="E2505 the drain of w1"):
        killed.drain()
    assert host.mark == f"{RUN} {later.name}"
    host.kept = {}
    assert later.drain() == ["default/web"]
    assert host.cordoned


def test_the_drain_of_a_killed_run_evicts_nothing_after_the_uncordon() -> None:
    host = FakeNode(pod("web"))
    host.kept["web"] = 1e12
    killed = host.drainer()

    def finish() -> None:
        host.drainer().uncordon(own_cordon_only=True)
        host.pods = [pod("new")]

    host.meanwhile(killed, finish)
    with pytest.raises(QuorumError, match="E2505"):
        killed.drain()
    assert (host.cordoned, host.evictions) == (False, [])


def test_policy_violations_are_reported_before_the_first_change() -> None:
    host = FakeNode(pod("alone", controller=""), pod("web"))
    with pytest.raises(QuorumError, match="E2501 cannot drain w1: default/alone"):
        host.drainer().drain()
    assert (host.cordoned, host.evictions) == (False, [])
    assert host.drainer(policy=Policy(unmanaged=True)).drain() == ["default/alone", "default/web"]


def test_a_node_cordoned_for_this_drain_is_uncordoned_after_a_policy_violation() -> None:
    host = FakeNode(pod("alone", controller=""), cordoned=True, purpose=MAINTENANCE)
    with pytest.raises(QuorumError, match="E2501"):
        host.drainer(purpose=MAINTENANCE).drain()
    assert not host.cordoned


@pytest.mark.parametrize(
    ("labels", "purpose", "refused"),
    [(CONTROL_PLANE, MAINTENANCE, True), (CONTROL_PLANE, RUN, False), ({}, MAINTENANCE, False)],
)
def test_one_control_plane_at_a_time_is_in_maintenance(labels: Json, purpose: str, refused: bool) -> None:
    host = FakeNode()
    host.node["metadata"]["labels"] = labels
    host.others = [node("cp1", unschedulable=True, labels=CONTROL_PLANE, annotations={CORDONED: MAINTENANCE})]
    drainer = host.drainer(purpose=purpose)
    if refused:
        with pytest.raises(
            QuorumError, match=r"E2504 .* cp1 is in maintenance.* kube_maintenance_hosts=HOST --tags end"
        ):
            drainer.cordon()
    else:
        drainer.cordon()
    assert host.cordoned is not refused
    host.others = []
    host.drainer(purpose=purpose).cordon()
    host.drainer(purpose=purpose).cordon()  # its own earlier maintenance is no conflict
    assert host.cordoned


def test_a_missing_node_is_reported() -> None:
    host = FakeNode()
    host.node = {}
    with pytest.raises(QuorumError, match="E2503"):
        host.drainer().cordon()


@pytest.mark.parametrize(
    ("cordoned", "purpose", "own_cordon_only", "stays_cordoned"),
    [
        (True, RUN, True, False),
        (True, MAINTENANCE, True, True),
        (True, "", True, True),
        (True, "", False, False),
        (True, MAINTENANCE, False, False),
        (False, "", False, False),
    ],
)
def test_uncordon_can_keep_a_foreign_cordon(
    cordoned: bool, purpose: str, own_cordon_only: bool, stays_cordoned: bool
) -> None:
    host = FakeNode(cordoned=cordoned, purpose=purpose)
    drainer = host.drainer()
    drainer.uncordon(own_cordon_only)
    assert host.cordoned is stays_cordoned
    assert bool(drainer.steps) is (cordoned and not stays_cordoned)


@pytest.mark.parametrize(("purpose", "ready"), [(MAINTENANCE, "Unknown"), (MAINTENANCE, "False"), (RUN, "Unknown")])
def test_only_maintenance_does_not_wait_for_a_kubelet_that_is_down(purpose, ready):
    fake = FakeNode(pod("web"), lifetime=30)
    fake.node["status"]["conditions"] = [{"type": "Ready", "status": ready}]
    drainer = fake.drainer(purpose=purpose)
    assert drainer.drain() == ["default/web"]
    is_down = (purpose, ready) == (MAINTENANCE, "Unknown")
    assert (bool(fake.pods), "W2982" in "".join(drainer.warnings), fake.cordoned) == (is_down, is_down, True)


CLAIM = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
OUT_OF_SERVICE = {"key": "node.kubernetes.io/out-of-service", "value": "quorum", "effect": "NoExecute"}


def dead_node(*pods, ready="Unknown"):
    fake = FakeNode(*pods)
    fake.node["status"]["conditions"] = [{"type": "Ready", "status": ready}]
    return fake


@pytest.mark.parametrize("held", [pod("db", controller="StatefulSet"), pod("db", volumes=CLAIM)])
def test_a_dead_node_that_holds_a_pod_is_drained_only_after_a_confirmation(held):
    fake = dead_node(pod("web"), json.loads(json.dumps(held)))
    with pytest.raises(QuorumError) as raised:
        fake.drainer(purpose=MAINTENANCE).drain()
    assert (raised.value.code, raised.value.problem.split()[-1]) == ("E2516", "default/db")
    assert "kube_confirm_powered_off=" in raised.value.fix
    fake.drainer(purpose=MAINTENANCE).declare_powered_off(lambda _address, _port: "timed out")
    assert fake.node["spec"]["taints"] == [OUT_OF_SERVICE]
    fake.drainer(purpose=MAINTENANCE).drain()
    assert fake.pods == []


@pytest.mark.parametrize(
    ("ready", "connection"),
    [("Unknown", ""), ("Unknown", "connection refused"), ("True", "timed out"), ("False", "timed out")],
)
def test_a_host_with_any_sign_of_life_keeps_its_volumes(ready, connection):
    fake = dead_node(ready=ready)
    with pytest.raises(QuorumError) as raised:
        fake.drainer(purpose=MAINTENANCE).declare_powered_off(lambda _address, _port: connection)
    assert (raised.value.code, fake.node["spec"].get("taints")) == ("E2517", None)


@pytest.mark.parametrize(
    ("ready", "value", "stays"),
    [("True", "quorum", False), ("Unknown", "quorum", True), ("True", "nodeshutdown", True)],
)
def test_only_our_taint_goes_and_only_when_the_node_is_back(ready, value, stays):
    fake = dead_node(ready=ready)
    fake.node["spec"]["taints"] = [{**OUT_OF_SERVICE, "value": value}]
    fake.drainer().uncordon(own_cordon_only=False)
    assert bool(fake.node["spec"]["taints"]) == stays

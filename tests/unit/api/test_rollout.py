# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A rollout is awaited on the nodes that are up, and a pod that cannot start ends the wait with its reason."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import replacements, rollout
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import NAMESPACE, Cluster, daemon_set


def roll(cluster: Cluster, image: str, timeout: float = 120, canary: bool = False, **spec: Any) -> None:
    cluster.apply(daemon_set(image, **spec))
    rollout.await_rollout(
        cluster.kubectl,
        "DaemonSet",
        NAMESPACE,
        "agent",
        timeout,
        canary=canary,
        clock=cluster.clock,
        sleep=cluster.sleep,
    )


def test_it_returns_when_every_node_has_the_new_pod_and_the_timeout_is_per_node() -> None:
    cluster = Cluster(daemon_set("v1"), nodes=20)
    roll(cluster, "v2", timeout=10)
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v2")
    assert not [call for call in cluster.calls if call[0] == "delete"]


def test_a_canary_is_one_node() -> None:
    cluster = Cluster(daemon_set("v1"))
    roll(cluster, "v2", canary=True)
    assert list(cluster.images().values()).count("v2") == 1


@pytest.mark.parametrize(
    ("image", "reason", "seconds"),
    [
        ("missing", 'on n1 is in ImagePullBackOff: Back-off pulling image "missing"', 10),
        ("crashes", "on n1 is in CrashLoopBackOff: .* code 1: Failed to find interface eth9", 10),
        ("late-crash", "CrashLoopBackOff", 15),
        ("unmountable", "FailedMount: details", 35),
        ("fatal", "node n1 became NotReady", 10),
    ],
)
def test_a_pod_that_cannot_start_fails_early_with_its_reason(image: str, reason: str, seconds: int) -> None:
    cluster = Cluster(daemon_set("v1"))
    with pytest.raises(QuorumError, match=f"E2761 .*{reason}"):
        roll(cluster, image, minReadySeconds=5)
    assert cluster.elapsed < seconds
    assert cluster.disrupted == {"n1"}


def test_a_pod_that_never_gets_ready_times_out_with_its_last_event() -> None:
    with pytest.raises(QuorumError, match=r"E2762 .*on n1 is not ready.*Unhealthy: details"):
        roll(Cluster(daemon_set("v1")), "unready")


@pytest.mark.parametrize(("down", "unavailable"), [(["n2"], 1), (["n1", "n4"], 1), (["n2"], "10%"), (["n2"], "50%")])
def test_nodes_that_are_down_do_not_stall_it(down: list[str], unavailable: int | str) -> None:
    cluster = Cluster(daemon_set("v1"))
    cluster.nodes.update(dict.fromkeys(down, "Unknown"))
    roll(cluster, "v2", unavailable=unavailable)
    assert cluster.images() == {node: "v2" for node in cluster.nodes if node not in down}
    assert cluster.most_unavailable == 1
    assert cluster.elapsed < 20


def test_with_a_node_down_a_wrong_change_still_affects_one_node() -> None:
    cluster = Cluster(daemon_set("v1"))
    cluster.nodes["n2"] = "Unknown"
    with pytest.raises(QuorumError, match="E2761"):
        roll(cluster, "crashes")
    assert len(cluster.disrupted) == 1


def test_pods_that_failed_before_the_change_are_not_its_failure() -> None:
    cluster = Cluster(daemon_set("crashes"))
    roll(cluster, "v2")
    assert set(cluster.images().values()) == {"v2"}


def test_on_delete_is_left_to_the_administrator() -> None:
    cluster = Cluster(daemon_set("v1"))
    roll(cluster, "v2", updateStrategy={"type": "OnDelete"})
    assert cluster.elapsed == 0


@pytest.mark.parametrize(
    ("status", "message", "down"),
    [
        ("True", "", False),
        ("Unknown", "Kubelet stopped posting node status.", True),
        ("False", "container runtime is down", True),
        ("False", "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady", False),
    ],
)
def test_a_node_without_a_pod_network_is_not_down(status: str, message: str, down: bool) -> None:
    assert (
        rollout.is_down({"status": {"conditions": [{"type": "Ready", "status": status, "message": message}]}}) is down
    )


class DeploymentApi(Kubectl):
    """A Deployment with two replicas whose pods are (node, revision, ready). Node `dead` is down."""

    def __init__(self, *pods: tuple[str, int, bool], down: bool = False, strategy: str = "RollingUpdate") -> None:
        self.pods, self.down, self.strategy = pods, down, strategy

    def get(self, *_arguments: str) -> dict[str, Any]:
        spec = {"replicas": 2, "selector": {}, "strategy": {"type": self.strategy}}
        return {"kind": "Deployment", "metadata": {"uid": "d", "namespace": NAMESPACE}, "spec": spec}

    def events(self, *_arguments: str) -> list[dict[str, Any]]:
        return []

    def list(self, resource: str, *_arguments: str, **_options: str) -> list[dict[str, Any]]:
        def owned(name: str, owner: str, revision: int) -> dict[str, Any]:
            return {
                "name": name,
                "uid": name,
                "namespace": NAMESPACE,
                "ownerReferences": [{"uid": owner}],
                "labels": {"pod-template-hash": str(revision)},
                "annotations": {"deployment.kubernetes.io/revision": str(revision)},
            }

        if resource == "nodes":
            return [{"metadata": {"name": "dead"}}] if self.down else []
        return [{"kind": "ReplicaSet", "metadata": owned(f"r{one}", "d", one)} for one in (10, 9)] + [
            {
                "kind": "Pod",
                "metadata": owned(f"p{index}", f"r{revision}", revision),
                "spec": {"nodeName": node},
                "status": {"conditions": [{"type": "Ready", "status": str(ready)}]},
            }
            for index, (node, revision, ready) in enumerate(self.pods)
        ]


@pytest.mark.parametrize(
    ("api", "code"),
    [
        (DeploymentApi(("a", 10, True), ("b", 10, True)), ""),
        (DeploymentApi(("a", 10, True), ("b", 9, True)), "E2762"),
        (DeploymentApi(("a", 10, True)), "E2762"),
        (DeploymentApi(("a", 10, True), ("", 10, False)), "E2762"),
        (DeploymentApi(("a", 10, True), ("", 10, False), ("dead", 9, False), down=True), ""),
        (DeploymentApi(("dead", 9, False), down=True, strategy="Recreate"), "E2761"),
    ],
)
def test_deployments(api: Any, code: str) -> None:
    clock, raised = FakeClock(), ""
    try:
        rollout.await_rollout(api, "Deployment", NAMESPACE, "web", 60, clock=clock, sleep=clock.sleep)
    except QuorumError as error:
        raised = error.code
    assert raised == code


@pytest.mark.parametrize(("outage", "code"), [(12, ""), (45, ""), (1000, "E2761")])
def test_after_the_first_pod_the_kubelet_may_retry_a_failed_pull(outage: int, code: str) -> None:
    class FlakyRegistry(Cluster):
        def _run(self, pod: dict[str, Any]) -> None:
            self.unpullable = (
                {"v2"} if pod["spec"]["nodeName"] == "n4" and self.now - pod["created"] < outage else set()
            )
            super()._run(pod)

    cluster, raised = FlakyRegistry(daemon_set("v1")), ""
    try:
        roll(cluster, "v2")
    except QuorumError as error:
        raised = error.code
    assert raised == code


def test_pods_that_admission_denies_end_the_wait_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    denial = 'admission webhook "a.b.c" denied the request: unsigned image'

    class Guarded(Cluster):
        def _control(self, workload: dict[str, Any]) -> None:
            super()._control(workload)
            self.pods = [pod for pod in self.pods if pod["spec"]["containers"][0]["image"] == "v1"]

        def _list(self, resource: str) -> list[dict[str, Any]]:
            subject = {"namespace": NAMESPACE, "name": "agent"}
            event = {"involvedObject": subject, "reason": "FailedCreate", "message": denial}
            return [event] if resource == "events" else super()._list(resource)

    monkeypatch.setattr(replacements, "template_rejection", lambda *_unused, **_options: denial)
    cluster = Guarded(daemon_set("v1"))
    with pytest.raises(QuorumError, match=r"E2015 .*admission webhook a\.b\.c: unsigned image"):
        roll(cluster, "v2")
    assert cluster.elapsed < 10

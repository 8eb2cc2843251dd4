# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_health: waiting for conditions, reporting unmet ones, and spreading CoreDNS."""

from __future__ import annotations

import json
import time
from contextlib import nullcontext
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import kube_health as action
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import health, replacements
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import kubelet, static_pods
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kube_health
from ansible_collections.quorum.kubernetes.tests.unit.api.test_health import coredns, daemon_set, pod
from ansible_collections.quorum.kubernetes.tests.unit.api.test_heartbeats import lease
from ansible_collections.quorum.kubernetes.tests.unit.components.test_kubelet import pod as static_pod
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import World, stop
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container, items, node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of, listing

COREDNS_ON_ONE_NODE = (node("a"), node("b"), coredns(), pod("p", "a"), pod("q", "a"))

PARAMS: dict[str, Any] = {
    "api_ready": False,
    "api_servers": [],
    "nodes_ready": ["a"],
    "nodes_changed": [],
    "kube_proxy": False,
    "pod_traffic": False,
    "node_versions": {},
    "coredns": True,
    "spread_coredns": True,
    "cloud_timeout": 0,
    "daemon_set": "",
    "etcd": False,
    "static_pods": False,
    "all_nodes": True,
    "record_version": False,
    "timeout": 0,
    "kubeconfig": "/",
}


def check_health(root: Path, runner: FakeRunner, check: bool = False, **more: Any) -> dict[str, Any]:
    runner.on("get leases", items(lease("a", time.time()), lease("b", time.time())))
    containers = static_pods.Containers(runner)
    return kube_health.check_health(
        SimpleNamespace(params={**PARAMS, **more}, check_mode=check), kubectl_of(runner), Host(root).disk, containers
    )


def test_healthy_cluster_passes(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(node("a"), coredns(), pod("p", "a")))
    result = check_health(tmp_path, runner)
    assert (result["changed"], result["missing"]) == (False, [])
    assert [found["name"] for found in result["nodes"]] == ["a"]


@pytest.mark.parametrize("answers", [True, False])
def test_a_coredns_pod_counts_only_when_it_is_an_endpoint_and_is_probed_as_soon_as_it_responds(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, answers: bool
) -> None:
    new = pod("q", "b", ready=False)
    new["status"]["podIP"] = "10.244.1.2"
    calls: list[str] = []
    monkeypatch.setattr(
        kubelet, "passes_probe", lambda _pod, _name, address, _seconds: calls.append(address) or answers
    )
    objects = listing(node("a"), node("b"), coredns(1), pod("p", "a"), new)
    runner = FakeRunner().on("get", objects)
    with pytest.raises(QuorumError, match="CoreDNS has 1 of 2 replicas"):
        check_health(tmp_path, runner, nodes_ready=["a", "b"])
    assert set(calls) == {"10.244.1.2"}
    assert sum("patch pod q" in line for line in runner.lines()) == answers


def test_a_node_that_has_just_died_is_not_ready(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(node("a"), coredns()))
    runner.on("get leases -n kube-node-lease", items(lease("a", time.time() - 30)))
    with pytest.raises(QuorumError, match=r"E2211 .*Lease"):
        check_health(tmp_path, runner)


def test_a_changed_node_has_to_send_a_new_heartbeat(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kube_health, "INTERVAL_SECONDS", 0.01)
    runner = FakeRunner().on("get", listing(node("a"), coredns()))
    old, new = (items(lease("a", time.time() - age)) for age in (2, 0))
    runner.on("get leases -n kube-node-lease", old, old, old, new)
    assert check_health(tmp_path, runner, check=True, nodes_changed=["a"])["missing"] == []
    check_health(tmp_path, runner, nodes_changed=["a"], timeout=30)
    assert sum("get leases" in line for line in runner.lines()) == 4


def test_a_deleted_coredns_is_not_waited_for(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match="E2212"):
        check_health(tmp_path, FakeRunner().on("get", listing(node("a"))), timeout=3)


def test_probe_exception_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kube_health, "etcd_problems", lambda _disk: 1 / 0)
    runner = FakeRunner().on("get", Result(1, "", "Error from server (Forbidden): no"))
    with pytest.raises(QuorumError, match=r"E2211 .*ZeroDivisionError.*Forbidden"):
        check_health(tmp_path, runner, etcd=True)


def test_timeout_lists_the_unmet_conditions(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(node("a", "False", "no network"), coredns(0)))
    with pytest.raises(QuorumError, match=r"E2211 .*: a is NotReady: no network; CoreDNS has 0 of 2"):
        check_health(tmp_path, runner)


def test_waits_for_the_cni_rollout(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(node("a"), coredns(), pod("p", "a")))
    runner.on("get daemonset flannel -o json -n net", Result(0, json.dumps(daemon_set(updated=1))))
    with pytest.raises(QuorumError, match=r"E2211 .*: net has 1 of 3 "):
        check_health(tmp_path, runner, daemon_set="net/flannel")


def without_pods(namespace: str, name: str, desired: int = 0, **spec: Any) -> Result:
    """Return kubectl's output for a DaemonSet that has no pods."""
    status = {"desiredNumberScheduled": desired, "currentNumberScheduled": 0, "observedGeneration": 2}
    metadata = {"namespace": namespace, "name": name, "generation": 2}
    return Result(0, json.dumps({"kind": "DaemonSet", "metadata": metadata, "spec": spec, "status": status}))


@pytest.mark.parametrize(("strategy", "desired"), [("RollingUpdate", 0), ("OnDelete", 0), ("OnDelete", 1)])
def test_a_pod_network_without_pods_is_not_healthy(tmp_path: Path, strategy: str, desired: int) -> None:
    runner = FakeRunner().on("get", listing(node("a"), coredns(), pod("p", "a")))
    runner.on("get daemonset flannel", without_pods("net", "flannel", desired, updateStrategy={"type": strategy}))
    with pytest.raises(QuorumError, match=r"E2211 .*net/flannel"):
        check_health(tmp_path, runner, daemon_set="net/flannel")


def test_a_pod_network_needs_no_pods_in_a_cluster_without_nodes(tmp_path: Path) -> None:
    runner = FakeRunner().on("get nodes", items()).on("get daemonset flannel", without_pods("net", "flannel"))
    only = {"nodes_ready": [], "coredns": False, "spread_coredns": False, "daemon_set": "net/flannel"}
    assert check_health(tmp_path, runner, **only)["missing"] == []


def test_kube_proxy_may_have_no_pods_because_a_cni_can_replace_it(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(node("a"), coredns(), pod("p", "a")))
    runner.on("get daemonset kube-proxy", without_pods("kube-system", "kube-proxy"))
    assert check_health(tmp_path, runner, kube_proxy=True)["missing"] == []


def test_check_mode_observes_once_and_never_fails(tmp_path: Path) -> None:
    runner = FakeRunner().on("get", listing(*COREDNS_ON_ONE_NODE))
    result = check_health(tmp_path, runner, check=True, nodes_ready=["c"])
    assert result["missing"] == ["c has no Node object"]
    assert result["moved"] in ("p", "q")
    assert not [line for line in runner.lines() if "delete" in line]
    assert check_health(tmp_path, FakeRunner(), check=True, kubeconfig="/none")["nodes"] == []


@pytest.mark.parametrize("record", [True, False])
def test_check_mode_predicts_the_version_label_of_a_new_cluster(tmp_path, record):
    result = check_health(tmp_path, FakeRunner(), check=True, kubeconfig="/none", record_version=record)
    assert (result["changed"], "diff" in result) == (record, record)


@pytest.mark.parametrize("restarted", [True, False])
def test_the_restart_of_an_upgraded_kubelet_is_a_change(tmp_path, monkeypatch, restarted):
    monkeypatch.setattr(kubelet, "NewVersion", lambda *_arguments: SimpleNamespace(restarted=restarted))
    upgraded = node("a")
    runner = FakeRunner().on("get", listing(upgraded, coredns(), pod("p", "a")))
    versions = {"a": upgraded["status"]["nodeInfo"]["kubeletVersion"]}
    assert check_health(tmp_path, runner, node_versions=versions)["changed"] == restarted


def test_a_replica_is_moved_once_and_awaited() -> None:
    together = [node("a"), node("b"), coredns(), pod("p", "a"), pod("q", "a")]
    observations = [
        health.Observation({}, tuple(together)),
        health.Observation({}, (*together[:3], pod("p", "a"), pod("r", "a"))),
    ]
    runner = FakeRunner().on("delete pod")
    plugin = kube_health.Poller(
        kubectl_of(runner), health.Requirements(coredns=True, spread=True), lambda: observations.pop(0)
    )
    assert plugin.missing(plugin.poll()) == ["a CoreDNS replica is moving to another node"]
    assert plugin.missing(plugin.poll()) == []
    assert plugin.moved == "q" and len(runner.calls) == 1


def test_a_move_that_failed_while_nodes_were_starting_is_repeated_once_they_are_healthy() -> None:
    observations = [
        health.Observation({}, (node("a"), node("b"), coredns(available), pod("p", "a"), pod(name, "a")))
        for name, available in (("q", 0), ("r", 0), ("r", 2), ("s", 2))
    ]
    required = health.Requirements(coredns=True, spread=True)
    plugin = kube_health.Poller(kubectl_of(FakeRunner().on("delete pod")), required, lambda: observations.pop(0))
    polls = [(bool(plugin.missing(plugin.poll())), plugin.moved) for _poll in range(4)]
    assert polls == [(True, "q"), (True, "q"), (True, "r"), (False, "r")]


def test_api_ready_fails_without_a_local_api_server(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"E2210"):
        check_health(tmp_path, FakeRunner(), api_ready=True)


def test_waits_for_restarting_static_pods(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    only = {"nodes_ready": [], "coredns": False, "spread_coredns": False, "static_pods": True}
    Host(tmp_path).write(f"{paths.MANIFESTS}/etcd.yaml")
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": []})))
    monkeypatch.setattr(kubelet, "pods", lambda disk: [])
    with pytest.raises(QuorumError, match=r"E2211 .*: the kubelet has not read the etcd manifest yet"):
        check_health(tmp_path, runner, **only)

    def refused(disk: object) -> list[dict[str, Any]]:
        raise ConnectionRefusedError("connection refused")

    monkeypatch.setattr(kubelet, "pods", refused)
    with pytest.raises(QuorumError, match=r"E2211 .*connection refused"):
        check_health(tmp_path, runner, **only)


def test_replaced_api_server_is_stopped_early(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    only = {"nodes_ready": [], "coredns": False, "spread_coredns": False, "static_pods": True}
    old, new = (container("kube-apiserver", 1, identifier=name, uid=name) for name in ("old", "new"))
    runner = FakeRunner().on("crictl stop")
    runner.on("crictl ps", *(Result(0, json.dumps({"containers": [one]})) for one in (old, old, new)))
    monkeypatch.setattr(kubelet, "pods", lambda disk: [static_pod("new", "kube-apiserver")])
    assert check_health(tmp_path, runner, check=True, **only)["missing"] == ["the kubelet is restarting kube-apiserver"]
    assert not any(" stop " in line for line in runner.lines())
    check_health(tmp_path, runner, timeout=5, **only)
    assert [line.split()[-2:] for line in runner.lines() if " stop " in line] == [["5", "old"]]


def test_static_pods_are_checked_before_the_api_server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    only = {"nodes_ready": [], "coredns": False, "spread_coredns": False, "static_pods": True}
    old, new = (container("kube-apiserver", 1, identifier=name, uid=name) for name in ("old", "new"))
    calls: list[str] = []
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": [old, new]})))
    monkeypatch.setattr(kubelet, "pods", lambda disk: calls.append("kubelet") or [static_pod("new", "kube-apiserver")])
    monkeypatch.setattr(kube_health, "api_server_problem", lambda *_unused: calls.append("API server") or "")
    result = check_health(tmp_path, runner, check=True, api_servers=["10.0.0.11:6443"], **only)
    assert result["missing"] == ["the old kube-apiserver container is still running"]
    assert calls == ["kubelet", "API server"], "otherwise the old API server could respond before it stops"


def test_the_kubelet_is_first_queried_when_the_api_server_can_authorize_it(tmp_path, monkeypatch, clock):
    statuses, events = iter([0, 403, 500]), []

    def readyz(*_unused):
        events.append(next(statuses))
        if not events[-1]:
            raise ConnectionRefusedError
        return nullcontext(SimpleNamespace(status=events[-1]))

    monkeypatch.setattr(kubelet.web, "get", readyz)
    monkeypatch.setattr(kubelet.pod_manifest, "api_address", lambda _text: ("10.0.0.11", "6443"))
    monkeypatch.setattr(kubelet, "pods", lambda _disk: events.append("pods") or [static_pod("new", "etcd")])
    containers = ([], [container("etcd", uid="new")])
    runner = FakeRunner().on("crictl ps", *(Result(0, json.dumps({"containers": one})) for one in containers))
    check_health(tmp_path, runner, nodes_ready=[], coredns=False, spread_coredns=False, static_pods=True, timeout=30)
    assert events == [0, 403, 500, "pods", "pods"]


def test_objects_are_read_only_if_a_condition_needs_them(tmp_path: Path) -> None:
    runner = FakeRunner()
    result = check_health(tmp_path, runner, nodes_ready=[], coredns=False, spread_coredns=False)
    assert "nodes" not in result and runner.calls == []


class FakeAction(action.ActionModule):  # type: ignore[misc]  # Ansible has no types
    """The action, with a fixed module result and a host that reports the root cause."""

    def __init__(self, ended: dict[str, Any]) -> None:
        self.ended = ended

    def _execute_module(self, **_unused: Any) -> dict[str, Any]:
        return dict(self.ended)

    def _cause(self, _variables: dict[str, Any]) -> str:
        return "Cause: a full disk."


def test_failure_includes_the_root_cause(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(FakeAction, "watched", lambda *_unused: nullcontext())
    failed = {"failed": True, "code": "E2211", "msg": "E2211 w1 is not Ready. Fix: look"}
    assert FakeAction(failed).perform({})["msg"] == "E2211 w1 is not Ready. Cause: a full disk."
    assert FakeAction({"changed": False}).perform({}) == {"changed": False}


def test_root_cause_is_the_first_problem_of_the_report() -> None:
    world = World()
    assert action.cause_of(world.cluster) == ""
    stop("w1", "containerd", kubelet="status 500")(world)
    assert action.cause_of(world.cluster).startswith(
        "Cause: w1: containerd is not running: exited 3 minutes ago: signal 15."
    )


@pytest.mark.parametrize("check", [False, True])
def test_scheduler_backoff_is_reset_except_in_check_mode(tmp_path, monkeypatch, check):
    status = {"containerStatuses": [{"name": "kube-scheduler", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}]}
    pods = [static_pod("1", "kube-apiserver"), {**static_pod("2", "kube-scheduler"), "status": status}]
    monkeypatch.setattr(kubelet, "pods", lambda _disk: pods)
    monkeypatch.setattr(kubelet, "passes_probe", lambda *_unused: True)
    running = Result(0, json.dumps({"containers": [container("kube-apiserver", uid="1")]}))
    runner = FakeRunner().on("crictl ps", running).on("crictl pods", Result(0, "sandbox\n")).on("crictl rmp")
    reasons = kube_health.StaticPodCheck(Host(tmp_path).disk, static_pods.Containers(runner), check).problems()
    assert reasons == ["the kubelet is restarting kube-scheduler"]
    assert sum(line.endswith("rmp --force sandbox") for line in runner.lines()) == (0 if check else 1)


@pytest.fixture
def clock(monkeypatch):
    fake = FakeClock()
    monkeypatch.setattr(kube_health, "wait_until", partial(kube_health.wait_until, clock=fake, sleep=fake.sleep))
    return fake


def test_the_timeout_counts_from_the_last_progress_of_a_rollout(tmp_path, clock):
    def wait(*updated):
        runner = FakeRunner().on("get", listing(node("a"), coredns()))
        runner.on("get daemonset", *(Result(0, json.dumps(daemon_set(updated=one))) for one in updated))
        return check_health(tmp_path, runner, kube_proxy=True, timeout=3)

    assert wait(0, 0, 0, 1, 1, 1, 2, 2, 2, 3)["missing"] == []
    with pytest.raises(QuorumError, match="E2211"):
        wait(*[1, 2] * 10, 3)


@pytest.mark.parametrize(
    ("message", "persists", "code"),
    [
        ("failed quota: q: must specify limits.memory", True, "E2015"),
        ("failed quota: q: must specify limits.memory", False, "E2211"),
        ('failed calling webhook "a.b.c": connection refused', True, "E2211"),
    ],
)
def test_only_a_current_denial_of_awaited_pods_ends_the_wait(tmp_path, clock, message, persists, code):
    deployment = {**coredns(0), "apiVersion": "apps/v1"}
    deployment["metadata"].update(namespace="kube-system", uid="1")
    deployment["spec"]["template"] = {"metadata": {}, "spec": {"containers": []}}
    deployment["status"]["conditions"] = [{"type": "ReplicaFailure", "status": "True", "message": message}]
    runner = FakeRunner().on("get", listing(node("a"), deployment))
    runner.on(
        "create",
        Result(1, "", f'Error from server (Forbidden): pods "a" is forbidden: {message}') if persists else Result(0),
    )
    with pytest.raises(QuorumError, match=code):
        check_health(tmp_path, runner, timeout=60)
    assert (sum(clock.slept) < 10) == (code == "E2015")


def test_the_gate_of_one_node_reads_no_other_node(tmp_path):
    runner = FakeRunner().on("get", listing(node("a")))
    check_health(tmp_path, runner, coredns=False, spread_coredns=False, all_nodes=False)
    assert ["metadata.name=a" in line for line in runner.lines()] == [True, True]


def test_only_the_coredns_pods_are_listed(tmp_path):
    runner = FakeRunner().on("get", listing(node("a"), coredns()))
    check_health(tmp_path, runner)
    assert ["k8s-app=kube-dns" in line for line in runner.lines() if "pods" in line] == [True]


def test_a_replica_stays_if_its_replacement_would_be_rejected(tmp_path, monkeypatch):
    monkeypatch.setattr(replacements, "rejection", lambda *_unused: "denied")
    runner = FakeRunner().on("get", listing(*COREDNS_ON_ONE_NODE)).on("delete")
    assert not check_health(tmp_path, runner)["changed"]


@pytest.mark.parametrize(("names", "check", "tested"), [("ab", False, [["b"]]), ("b", False, []), ("ab", True, [])])
def test_pod_traffic_is_verified_between_several_nodes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, names: str, check: bool, tested: list[list[str]]
) -> None:
    calls: list[list[str]] = []
    monkeypatch.setattr(
        kube_health.PodTraffic, "verify", lambda _self, nodes, *_: calls.append([n["metadata"]["name"] for n in nodes])
    )
    runner = FakeRunner().on("get", listing(*map(node, names), coredns()))
    check_health(tmp_path, runner, check, nodes_ready=["b"], pod_traffic=True)
    assert calls == tested

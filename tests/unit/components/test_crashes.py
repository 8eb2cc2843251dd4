"""Finding crashed containers and their errors without an API server."""

from __future__ import annotations

import json
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import crashes
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

NOW = 1_000_000.0
LOG = "/var/log/pods/kube-system_etcd-cp1_u/etcd/3.log"


def life(name: str, attempt: int, age: float, running: bool = False, namespace: str = "kube-system") -> dict[str, Any]:
    """Return one container instance as crictl lists it."""
    labels = {"uid": f"u-{name}", "name": f"{name}-cp1", "namespace": namespace}
    return {
        "id": f"{name}{attempt}",
        "metadata": {"name": name, "attempt": attempt},
        "state": "CONTAINER_RUNNING" if running else "CONTAINER_EXITED",
        "createdAt": str(int((NOW - age) * 1e9)),
        "labels": {f"io.kubernetes.pod.{key}": value for key, value in labels.items()},
    }


@pytest.mark.parametrize(
    ("lives", "ended"),
    [
        ([life("etcd", 0, 999, running=True)], []),
        ([life("etcd", 3, 50)], ["etcd3"]),
        ([life("etcd", 3, 500, running=True), life("etcd", 2, 900)], []),
        ([life("etcd", 3, 90), life("etcd", 4, 5, running=True)], ["etcd3"]),
        ([life("etcd", 0, 90), life("etcd", 1, 5, running=True)], []),
        ([life("web", 9, 60, namespace="shop"), life("etcd", 3, 50)], ["etcd3", "web9"]),
        ([{**life("etcd", 3, 50), "state": "CONTAINER_CREATED"}], []),
    ],
)
def test_the_last_attempt_counts_unless_it_has_just_restarted(lives: list[dict[str, Any]], ended: list[str]) -> None:
    assert [one["id"] for one in crashes.last_exits(lives, NOW)] == ended


def answers(attempt: int = 3, age: float = 50, **status: object) -> FakeRunner:
    """Return a container runtime with one exited container."""
    one = {**life("etcd", attempt, age), "id": "etcd3"}
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": [one]})))
    status = {"id": "etcd3", "exitCode": 0, "logPath": LOG, **status}
    return runner.on("crictl inspect", Result(0, json.dumps({"status": status})))


def test_the_exit_reason_comes_from_the_log(tmp_path: Path) -> None:
    host = Host(tmp_path).write(LOG, "2026 stderr F panic: no space left\n2026 stderr F goroutine 1\n")
    (found,) = crashes.read(answers(exitCode=2, reason="Error"), host.disk, NOW)["exited"]
    assert (found["name"], found["pod"], found["restarts"], found["exit_code"]) == ("etcd", "etcd-cp1", 3, 2)
    assert found["message"] == "panic: no space left"
    (killed,) = crashes.read(answers(exitCode=137, reason="OOMKilled"), Host(tmp_path / "b").disk, NOW)["exited"]
    assert killed["message"] == "OOMKilled"


def test_a_completed_container_is_not_a_problem(tmp_path: Path) -> None:
    for runner in (answers(reason="Completed"), answers(5, 999, reason="Completed")):
        assert crashes.read(runner, Host(tmp_path).disk, NOW) == {"running": [], "exited": []}


def test_a_crash_loop_is_a_problem_even_without_an_error(tmp_path: Path) -> None:
    (found,) = crashes.read(answers(5, 200, reason="Completed"), Host(tmp_path).disk, NOW)["exited"]
    assert (found["restarts"], found["exit_code"]) == (5, 0)


def test_all_containers_are_inspected_at_once_and_a_removed_one_is_skipped(tmp_path: Path) -> None:
    both = {"containers": [life("etcd", 3, 50), life("web", 9, 50)]}
    two = [{"status": {"id": name, "exitCode": 1}} for name in ("etcd3", "web9")]
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps(both))).on("crictl inspect", Result(0, json.dumps(two)))
    assert [one["name"] for one in crashes.read(runner, Host(tmp_path).disk, NOW)["exited"]] == ["etcd", "web"]
    assert len(runner.lines()) == 2
    runner.on("crictl inspect --output", Result(1, "", "not found"))
    runner.on("crictl inspect --output json etcd3", Result(1)).on("crictl inspect --output json web9", Result(1))
    assert crashes.read(runner, Host(tmp_path).disk, NOW)["exited"] == []


def test_crictl_before_1_31_prints_one_document_for_each_container(tmp_path: Path) -> None:
    both = {"containers": [life("etcd", 3, 50), life("web", 9, 50)]}
    documents = {name: json.dumps({"status": {"id": name, "exitCode": 1}}, indent=2) for name in ("etcd3", "web9")}
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps(both)))
    for ids in (["etcd3"], ["web9"], ["etcd3", "web9"]):
        runner.on(f"crictl inspect --output json {' '.join(ids)}", Result(0, "\n".join(map(documents.get, ids))))
    assert [one["name"] for one in crashes.read(runner, Host(tmp_path).disk, NOW)["exited"]] == ["etcd", "web"]


def test_an_unresponsive_runtime_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match="E2541"):
        crashes.read(FakeRunner(), Host(tmp_path).disk, NOW)


def test_a_log_of_json_lines_is_read() -> None:
    assert crashes.parse_log('{"log":"no such flag: --x\\n","stream":"stderr"}\n{"log":"a b c d') == [
        "no such flag: --x"
    ]


@pytest.mark.parametrize("pod_exists", [True, False])
def test_a_container_that_was_killed_because_its_pod_was_deleted_did_not_crash(tmp_path, pod_exists):
    host, path = Host(tmp_path), "/data/kubelet/pods/u-etcd/containers/etcd/7b66f151"
    if pod_exists:
        host.write(path, "")
    mounts = [
        {"containerPath": "/data", "hostPath": "/missing"},
        {"containerPath": "/dev/termination-log", "hostPath": path},
    ]
    assert bool(crashes.read(answers(exitCode=137, mounts=mounts), host.disk, NOW)["exited"]) == pod_exists


@pytest.mark.parametrize(
    ("restarts", "exit_code", "reason", "expected"),
    [
        (0, 1, "unknown flag: --nonsense", False),
        (1, 1, "unknown flag: --nonsense", True),
        (2, 1, "listen tcp 0.0.0.0:6443: bind: address already in use", False),
        (2, 255, "Error creating leases: context deadline exceeded", False),
        (2, 137, "", False),
        (3, 1, "connection refused", True),
    ],
)
def test_a_crash_loop(restarts: int, exit_code: int, reason: str, expected: bool) -> None:
    assert crashes.is_crash_loop(restarts, exit_code, reason) is expected


def restarted(delay: float, sandbox: str = "s1", **status: object) -> FakeRunner:
    """Return a runtime whose container has started 5 seconds ago, `delay` seconds after its fourth exit."""
    old = {**life("etcd", 3, 200), "podSandboxId": "s1"}
    new = {**life("etcd", 4, 5, running=True), "podSandboxId": sandbox}
    finished = datetime.fromtimestamp(NOW - 5 - delay, timezone(timedelta(hours=1)))
    status = {"id": "etcd3", "finishedAt": finished.strftime("%Y-%m-%dT%H:%M:%S.123456789+01:00"), **status}
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": [old, new]})))
    return runner.on("crictl inspect", Result(0, json.dumps({"status": status})))


@pytest.mark.parametrize(
    ("runner", "is_reported"),
    [
        pytest.param(restarted(40, exitCode=137, reason="Error"), False, id="stopped by a rotation"),
        pytest.param(restarted(40, exitCode=0, reason="Completed"), False, id="stopped gracefully"),
        pytest.param(restarted(90, "s2", exitCode=255, reason="Unknown"), False, id="power cycle"),
        pytest.param(restarted(1, exitCode=1, reason="Error"), False, id="one crash"),
        pytest.param(restarted(40, exitCode=1, reason="Error"), True, id="CrashLoopBackOff"),
        pytest.param(restarted(40, exitCode=137, reason="OOMKilled"), True, id="OOM-killed repeatedly"),
    ],
)
def test_a_running_container_is_reported_only_if_it_keeps_crashing(tmp_path, runner, is_reported):
    assert bool(crashes.read(runner, Host(tmp_path).disk, NOW)["exited"]) == is_reported


def test_an_init_container_is_not_in_a_crash_loop_after_the_fourth_reboot(tmp_path):
    init, main = life("install-cni", 4, 100), life("kube-flannel", 4, 90, running=True)
    init["labels"] = main["labels"]
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": [init, main]})))
    runner.on("crictl inspect", Result(0, json.dumps({"status": {"id": init["id"], "exitCode": 0}})))
    assert crashes.read(runner, Host(tmp_path).disk, NOW)["exited"] == []

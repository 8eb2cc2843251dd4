"""Static pod containers are found by name and namespace, and stopped in the requested order."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import static_pods
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD, DOCKER
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

Json = dict[str, Any]


CONTAINERS = [
    container("etcd", 100, identifier="a"),
    container("kube-apiserver", 200, identifier="b"),
    container("etcd", 300, namespace="default", identifier="c"),
    container("coredns", 400, identifier="d"),
]


def test_the_newest_container_in_kube_system_counts() -> None:
    found = static_pods.start_times([*CONTAINERS, container("etcd", 150, identifier="e")], ["etcd", "kube-apiserver"])
    assert found == {"etcd": 150.0, "kube-apiserver": 200.0}


def test_they_are_stopped_in_order_and_gracefully() -> None:
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": CONTAINERS}))).on("crictl stop")
    static_pods.Containers(runner).stop(["kube-apiserver", "etcd"], 30)
    stopped = [line for line in runner.lines() if " stop " in line]
    assert [line.split()[-3:] for line in stopped] == [["--timeout", "30", "b"], ["--timeout", "30", "a"]]


def ended(runner: FakeRunner) -> list[list[str]]:
    """The grace period and container of each stop."""
    return [line.split()[-2:] for line in runner.lines() if " stop " in line]


@pytest.mark.parametrize(
    ("changed", "stops"),
    [("kube-apiserver", [["5", "b"]]), ("etcd", [["1", "b"], ["1", "again"]]), ("kube-scheduler", [])],
)
def test_the_old_api_server_is_stopped_before_the_kubelet_would_stop_it(changed: str, stops: list[list[str]]) -> None:
    again = [container("kube-apiserver", 500, identifier="again")]
    lists = [Result(0, json.dumps({"containers": found})) for found in (CONTAINERS, [], [], again)]
    runner, sleeps = FakeRunner().on("crictl ps", *lists).on("crictl stop"), []
    static_pods.Containers(runner, sleeps.append).stop_api_server_for(changed)
    assert ended(runner) == stops
    assert len(sleeps) == (2 if changed == "etcd" else 0)


def test_an_unresponsive_runtime_leaves_it_to_the_kubelet() -> None:
    unreachable = static_pods.Containers(FakeRunner().on("crictl ps", Result(1, "", "connection refused")))
    unreachable.stop_api_server_for("etcd")
    unreachable.drain_api_server()


@pytest.mark.parametrize("text", ["", "{}", "[]", "no JSON"])
def test_malformed_output_is_reported(text: str) -> None:
    with pytest.raises(QuorumError, match="E2541"):
        static_pods.parse(text, CONTAINERD)


def test_an_unresponsive_runtime_is_reported() -> None:
    runner = FakeRunner().on("crictl ps", Result(1, "", "connection refused"))
    with pytest.raises(QuorumError, match="E2541 crictl failed: connection refused"):
        static_pods.Containers(runner).running()


def test_the_backoff_is_skipped_only_once_so_that_a_broken_pod_keeps_it() -> None:
    runner = FakeRunner().on("crictl pods --label=io.kubernetes.pod.uid=7", Result(0, "new\nold\n")).on("crictl pods")
    containers = static_pods.Containers(runner)
    containers.reset_backoff(["7", "gone"])
    containers.reset_backoff(["7"])
    assert [line.split()[3:] for line in runner.lines() if " rmp " in line] == [["rmp", "--force", "new", "old"]]


def test_only_truncated_creation_times_are_rounded_up() -> None:
    text = '{"containers": [{"createdAt": "7000000000"}]}'
    assert [static_pods.parse(text, one)[0]["createdAt"] for one in (CONTAINERD, DOCKER)] == [
        "7000000000",
        "7999999999",
    ]


@pytest.mark.parametrize(("delay", "grace"), [("15s", "20"), ("1500ms", "7"), ("0", "5")])
def test_the_api_server_is_not_killed_during_its_shutdown_delay(tmp_path, monkeypatch, delay, grace):
    manifest = tmp_path / "etc/kubernetes/manifests/kube-apiserver.yaml"
    manifest.parent.mkdir(parents=True)
    manifest.write_text(f"    - --shutdown-delay-duration={delay}\n")
    monkeypatch.setattr(static_pods, "Disk", lambda: Disk(str(tmp_path)))
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": CONTAINERS}))).on("crictl stop")
    static_pods.Containers(runner).stop_api_server_for("kube-apiserver")
    assert ended(runner) == [[grace, "b"]]


@pytest.mark.parametrize("pod", ["clustermesh-apiserver-7d9c-x2x4z", "etcd-0"])
def test_etcd_containers_of_other_pods_in_kube_system_are_not_stopped(pod: str) -> None:
    other = container("etcd", identifier="other", uid="0b0c3f5e-7a11-4c52-9d3e-5f6a7b8c9d0e")
    other["labels"]["io.kubernetes.pod.name"] = pod
    listed = [other, container("etcd", identifier="static", uid="5f" * 16)]
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": listed}))).on("crictl stop")
    static_pods.Containers(runner).stop(["etcd"], 30)
    assert ended(runner) == [["30", "static"]]

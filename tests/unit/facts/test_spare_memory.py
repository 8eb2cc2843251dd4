# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The memory that a node can reserve is limited by what its pods request, and by what is in use."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import gather, spare_memory
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

NODE = {"kind": "Node", "metadata": {"name": "w1"}, "status": {"allocatable": {"memory": "4194304Ki"}}}


@pytest.fixture(autouse=True)
def _only_kubectl(monkeypatch):
    monkeypatch.setattr(spare_memory, "DirectKubectl", Kubectl)


def pod(memory, phase="Running"):
    containers = [{"resources": {"requests": {"memory": memory}}}]
    return {"metadata": {"name": "p"}, "spec": {"containers": containers}, "status": {"phase": phase}}


def api(*pods):
    runner = FakeRunner().on("get node w1", Result(0, json.dumps(NODE)))
    return runner.on("get pods --field-selector=spec.nodeName=w1", Result(0, json.dumps({"items": pods})))


def host(folder, available_mib=8000):
    return Host(folder).write("/proc/meminfo", f"MemFree: 1 kB\nMemAvailable:   {available_mib * 1024} kB\n")


@pytest.mark.parametrize(
    ("pods", "available", "expected"),
    [
        ([], 8000, 4096),
        ([pod("1Gi"), pod("512Mi", "Pending")], 8000, 2560),
        ([pod("1Gi", "Succeeded"), pod("1Gi", "Failed")], 8000, 4096),
        ([pod("5Gi")], 8000, -1024),
        ([pod("1Gi")], 600, 500),
    ],
    ids=["empty", "requests", "finished pods", "overcommitted", "in use without a request"],
)
def test_spare_memory(tmp_path, pods, available, expected):
    runner = api(*pods)
    assert spare_memory.mib(runner, host(tmp_path, available).disk, "w1") == expected
    assert all(paths.KUBELET_CONF in line for line in runner.lines())


def test_it_is_unknown_without_the_api_server_the_node_or_meminfo(tmp_path):
    deleted = FakeRunner(api()).on("get node w1", Result(1, "", 'Error from server (NotFound): nodes "w1" not found'))
    disk = host(tmp_path / "a").disk
    for runner, one in ((FakeRunner(), disk), (deleted, disk), (api(), Host(tmp_path / "b").disk)):
        assert spare_memory.mib(runner, one, "w1") is None


@pytest.mark.parametrize(
    ("config", "asks"),
    [
        ("", False),
        ("kind: KubeletConfiguration\n", True),
        ("systemReserved:\n  cpu: 100m\nother:\n  memory: 1\n", True),
        ("systemReserved:\n  cpu: 100m\n  memory: 512Mi\n", False),
    ],
)
def test_only_a_node_without_a_reservation_asks_the_api_server(tmp_path, config, asks):
    runner = FakeRunner()
    gather._spare_memory(runner, host(tmp_path).write(paths.KUBELET_CONFIG, config).disk)
    assert bool(runner.calls) == asks

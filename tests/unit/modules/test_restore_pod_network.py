# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A reset of the pod network spares the static pods, and always starts the kubelet again."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules.restore_pod_network import SUBNET_FILE, run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

PODS = [
    {"id": name, "metadata": {"name": name}, "annotations": {"kubernetes.io/config.source": source}}
    for name, source in (("etcd", "file"), ("web", "api"))
]


@pytest.fixture
def disk(tmp_path: Path) -> Disk:
    subnet = tmp_path / SUBNET_FILE.lstrip("/")
    subnet.parent.mkdir(parents=True)
    subnet.touch()
    (tmp_path / "sys/class/net/cni0").mkdir(parents=True)
    return Disk(str(tmp_path))


def host(ip_status: int) -> FakeRunner:
    runner = FakeRunner().on("systemctl", Result(0)).on("ip link", Result(ip_status))
    return runner.on("crictl", Result(0, json.dumps({"items": PODS})))


def test_static_pods_keep_running(disk: Disk) -> None:
    assert run(host(0), disk, False)["pods"] == ["web"]
    assert not disk.exists(SUBNET_FILE)


def test_the_kubelet_is_started_after_a_failure(disk: Disk) -> None:
    runner = host(1)
    with pytest.raises(QuorumError, match="E2988"):
        run(runner, disk, False)
    assert list(runner.calls[-1].argv) == ["systemctl", "start", "kubelet"]

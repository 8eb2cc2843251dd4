# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test api_server_info: refusing to restart the last ready API server."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts
from ansible_collections.quorum.kubernetes.plugins.modules import api_server_info
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock

LOCAL, SECOND, THIRD = "10.0.0.11", "10.0.0.12", "10.0.0.13"


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Run the module with API servers that become ready after the given seconds."""
    clock, disk = FakeClock(), Host(tmp_path).control_plane().disk

    def run_it(ready_after: dict[str, float]):
        def readyz(host: str, _port: str, _ca: str) -> str:
            return "" if sum(clock.slept) >= ready_after.get(host, 1e9) else "connection refused"

        monkeypatch.setattr(cluster_facts, "readyz", readyz)
        module = SimpleNamespace(params={"peers": [SECOND, THIRD], "timeout": 30}, check_mode=False)
        result = api_server_info.run(module, disk, clock.sleep, clock)
        return result["ready"], sum(clock.slept)

    return run_it


def test_waits_for_another_ready_api_server(run) -> None:
    assert run({LOCAL: 0, THIRD: 7}) == (True, 7)


def test_last_ready_api_server_is_refused_with_peer_errors(run) -> None:
    with pytest.raises(QuorumError, match=f"E2580 .*{SECOND}: connection refused"):
        run({LOCAL: 0})


def test_unready_api_server_may_be_restarted(run) -> None:
    assert run({}) == (False, 0)


def test_an_empty_manifest_does_not_block_a_rollback(run, tmp_path: Path) -> None:
    (tmp_path / "etc/kubernetes/manifests/kube-apiserver.yaml").write_text("")
    assert run({}) == (False, 0)


def test_a_host_without_the_manifest_is_refused(run, tmp_path: Path) -> None:
    (tmp_path / "etc/kubernetes/manifests/kube-apiserver.yaml").unlink()
    with pytest.raises(QuorumError, match="E2210"):
        run({})

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test load_balancer_server: draining and re-enabling servers, also after an interruption."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.modules.load_balancer_server import (
    connect_and_run,
    run,
    run_all,
)
from ansible_collections.quorum.kubernetes.tests.unit.network.test_haproxy import FakeHaproxy


def test_all_servers_are_reenabled_after_an_interruption() -> None:
    balancer = FakeHaproxy()
    for name in ("cp1", "cp3"):
        balancer.server(name).drain(0)
    params: dict[str, Any] = {"name": "", "backend": "kube_api", "state": "ready", "timeout": 0.0}
    assert run_all(params, False, balancer)["changed"] is True
    assert [balancer.server(name).states()[0].admin for name in ("cp1", "cp2", "cp3")] == [0, 0, 0]
    assert run_all(params, False, balancer)["changed"] is False


def test_check_mode_tolerates_a_missing_or_unconfigured_haproxy(tmp_path: Path) -> None:
    socket = tmp_path / "admin.sock"
    params = {"name": "", "state": "ready", "backend": "kube_api", "master_socket": "", "socket": str(socket)}
    for _what in ("none", "one that nobody listens at"):
        assert connect_and_run(params, True) == {"changed": False, "serves": False}
        with pytest.raises(QuorumError, match="E2530"):
            connect_and_run(params, False)
        socket.touch()


@pytest.mark.parametrize("state", ["drained", "ready"])
def test_check_mode_and_idempotence(state: str) -> None:
    balancer = FakeHaproxy()
    if state == "ready":
        balancer.server().drain(0)
    params: dict[str, Any] = {
        "state": state,
        "grace": 0.0,
        "close_connections": True,
        "exclusive": True,
        "timeout": 5.0,
    }
    before = list(balancer.commands)
    assert run(params, True, balancer.server())["changed"] is True
    assert balancer.commands == before
    assert run(params, False, balancer.server()) == {"changed": True, "serves": state == "ready"}
    for check_mode in (True, False):
        assert run(params, check_mode, balancer.server())["changed"] is False


@pytest.mark.parametrize(("exclusive", "serving"), [(True, ["cp2", "cp3"]), (False, ["cp2"])])
def test_an_exclusive_drain_ends_a_forgotten_one(exclusive, serving):
    balancer = FakeHaproxy(delay=0)
    balancer.server("cp3").drain(0)
    run(
        {"state": "drained", "grace": 0, "close_connections": False, "exclusive": exclusive},
        False,
        balancer.server("cp1"),
    )
    assert [name for name in ("cp1", "cp2", "cp3") if balancer.server(name).states()[0].serves] == serving

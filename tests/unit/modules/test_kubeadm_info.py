# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_info: gathering facts after a running command has finished."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import host_state
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_info
from ansible_collections.quorum.kubernetes.tests.unit.facts.test_gather import PARAMS
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_waits_for_a_running_command_before_gathering_facts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    host, state = Host(tmp_path).write(paths.BOOTSTRAP_CONF), ["active"]

    def wait(_self: LongCommand, timeout: float) -> bool:
        (tmp_path / paths.BOOTSTRAP_CONF.lstrip("/")).unlink()
        host.worker()
        state[0] = "inactive"
        return True

    monkeypatch.setattr(LongCommand, "wait_for_running", wait)
    runner = FakeRunner().on("systemctl show", lambda _argv, _stdin: Result(0, state[0]))
    facts = kubeadm_info.run({**PARAMS, "running_timeout": 9, "controller_time": 1.5}, runner, host.disk)["host"]
    assert isinstance(facts, dict)
    assert facts["asked"] == 1.5
    assert (facts["kubeadm"]["state"], facts["running"], facts["waited"]) == (host_state.COMPLETE, [], True)

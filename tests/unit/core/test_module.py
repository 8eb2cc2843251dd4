# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A module exits with its result or with a one-line error."""

from __future__ import annotations

import signal
import subprocess

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.module import finish
from ansible_collections.quorum.kubernetes.plugins.modules import (
    etcd_member,
    etcd_snapshot_timer,
    load_balancer_server,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule


class Module:
    """Records how the module exited."""

    def __init__(self) -> None:
        self.ended: dict[str, object] = {}

    def exit_json(self, **result: object) -> None:
        self.ended = dict(result, failed=False)

    def fail_json(self, **result: object) -> None:
        self.ended = dict(result, failed=True)


def test_result_is_passed_to_exit_json() -> None:
    module = Module()
    finish(module, lambda: {"changed": True})
    assert module.ended == {"changed": True, "failed": False}


def test_error_is_passed_to_fail_json_with_its_code() -> None:
    def work() -> dict[str, object]:
        raise QuorumError("E9", "broken")

    module = Module()
    finish(module, work)
    assert module.ended == {"msg": "E9 broken.", "code": "E9", "failed": True}


@pytest.mark.parametrize(
    ("run", "params", "missing"),
    [
        (load_balancer_server.run_all, {"state": "drained", "name": ""}, "name"),
        (etcd_member.run, FakeModule({"state": "learner", "name": "a", "peer_urls": []}), "peer_urls"),
        (etcd_member.run, FakeModule({"state": "absent", "name": "", "id": "", "peer_urls": []}), "name"),
        (
            etcd_snapshot_timer.run,
            FakeModule({"state": "present", "schedule": "daily", "cluster": "", "service": "", "timer": ""}),
            "service, timer",
        ),
    ],
)
def test_required_options_are_checked_first(run, params, missing) -> None:
    nobody = [None] * (run.__code__.co_argcount - 1 - len(run.__defaults__ or ()))
    with pytest.raises(QuorumError, match=f"E2014 missing required arguments: {missing}"):
        run(params, *nobody)


def test_a_module_and_its_commands_survive_a_hangup():
    def work():
        assert signal.getsignal(signal.SIGHUP) != signal.SIG_DFL, "the hangup would end this test"
        return {"stdout": subprocess.check_output(["/bin/sh", "-c", "kill -HUP $PPID $$; echo finished"], text=True)}

    module = Module()
    finish(module, work)
    assert module.ended["stdout"] == "finished\n"

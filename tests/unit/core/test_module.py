# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A module ends with its result, or with one line that says what is wrong."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.module import finish
from ansible_collections.quorum.kubernetes.plugins.modules import (
    etcd_member,
    etcd_snapshot_timer,
    load_balancer_server,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule


class Module:
    """Notes how it ended."""

    def __init__(self) -> None:
        self.ended: dict[str, object] = {}

    def exit_json(self, **result: object) -> None:
        self.ended = dict(result, failed=False)

    def fail_json(self, **result: object) -> None:
        self.ended = dict(result, failed=True)


def test_a_result_ends_the_module() -> None:
    module = Module()
    finish(module, lambda: {"changed": True})
    assert module.ended == {"changed": True, "failed": False}


def test_an_error_fails_it_with_one_line_and_the_code() -> None:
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
            FakeModule({"state": "present", "schedule": "daily", "service": "", "timer": ""}),
            "service, timer",
        ),
    ],
)
def test_what_a_state_needs_is_asked_for_before_anything_is_done(run, params, missing) -> None:
    nobody = [None] * (run.__code__.co_argcount - 1 - len(run.__defaults__ or ()))
    with pytest.raises(QuorumError, match=f"E2014 missing required arguments: {missing}"):
        run(params, *nobody)

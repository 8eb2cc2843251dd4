# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_drain: each state, idempotence, and blocked evictions in check mode."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.modules.kube_drain import run
from ansible_collections.quorum.kubernetes.tests.unit.drain.test_drainer import FakeNode, Json
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget, pod


def result(host: FakeNode, state: str, check_mode: bool) -> Json:
    return run(host.drainer(check_mode=check_mode), state, own_cordon_only=False)


@pytest.mark.parametrize("state", ["drained", "cordoned", "schedulable", "absent"])
def test_check_mode_and_idempotence(state: str) -> None:
    host = FakeNode(pod("web"), cordoned=state == "schedulable")
    predicted = result(host, state, True)
    assert (host.evictions, host.cordoned) == ([], state == "schedulable")
    done = result(host, state, False)
    assert predicted["steps"] == done["steps"] != []
    assert predicted["diff"] == done["diff"]
    for check_mode in (True, False):
        again = result(host, state, check_mode)
        assert (again["changed"], "diff" in again) == (False, False)


def test_check_mode_reports_blocked_evictions() -> None:
    host = FakeNode(pod("web", labels={"app": "web"}))
    host.budgets = [budget("web", {"matchLabels": {"app": "web"}})]
    assert "PodDisruptionBudget default/web" in result(host, "drained", True)["blockers"][0]

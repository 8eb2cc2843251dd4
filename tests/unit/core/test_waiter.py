# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Polling returns when all conditions are met, or times out and lists the unmet ones."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.waiter import wait_until
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock


def test_returns_the_state_once_conditions_are_met() -> None:
    clock, seen = FakeClock(), iter([["a"], ["a"], []])
    assert wait_until(lambda: next(seen), list, 10, "E1", interval=2, clock=clock, sleep=clock.sleep) == []
    assert clock.slept == [2, 2]


def test_timeout_lists_the_unmet_conditions() -> None:
    clock = FakeClock()
    with pytest.raises(QuorumError, match=r"^E1 timed out after 3 s: w2 is NotReady; DNS is away\. Fix: look$"):
        wait_until(
            lambda: None,
            lambda _seen: ["w2 is NotReady", "DNS is away"],
            3,
            "E1",
            "look",
            interval=1,
            clock=clock,
            sleep=clock.sleep,
        )
    assert sum(clock.slept) == 3


def test_zero_timeout_polls_once() -> None:
    polls: list[int] = []
    with pytest.raises(QuorumError):
        wait_until(lambda: polls.append(1), lambda _seen: ["x"], 0, "E1", sleep=lambda _seconds: None)
    assert len(polls) == 1


@pytest.mark.parametrize(("cpu", "pauses"), [(0, [1, 1]), (2, [6, 4])], ids=["blocked", "computing"])
def test_polling_leaves_the_cpu_to_what_it_waits_for(monkeypatch, cpu, pauses) -> None:
    clock, seen, used = FakeClock(), iter([["a"], ["a"], []]), [0.0]
    monkeypatch.setattr("os.times", lambda: (used[0] / 2, 0, used[0] / 2, 0, 0))

    def observe():
        clock.now += 2
        used[0] += cpu
        return next(seen)

    wait_until(observe, list, 14, "E1", interval=1, clock=clock, sleep=clock.sleep)
    assert clock.slept == pauses

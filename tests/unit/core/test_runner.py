# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Every outcome of a command is a Result, and its reason is the last output line."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import (
    RC_NOT_FOUND,
    RC_TIMEOUT,
    Result,
    SubprocessRunner,
    run_checked,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

REAL = SubprocessRunner()


def test_input_environment_and_status() -> None:
    result = REAL.run(["sh", "-c", "cat; echo $MARK; echo e >&2; exit 3"], stdin="in ", env={"MARK": "m"})
    assert result == Result(3, "in m\n", "e\n")


def test_host_proxy_is_bypassed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NO_PROXY", "localhost")
    monkeypatch.setenv("no_proxy", "localhost")
    assert REAL.run(["sh", "-c", 'echo "$NO_PROXY" "$no_proxy"']).stdout == "* localhost\n"


def test_without_input_standard_input_is_empty() -> None:
    assert REAL.run(["cat"]) == Result(0)


def test_missing_binary_returns_a_result() -> None:
    result = REAL.run(["/nonexistent/program"])
    assert result.rc == RC_NOT_FOUND
    assert "/nonexistent/program" in result.reason()


def test_timeout_returns_a_result() -> None:
    assert REAL.run(["sleep", "5"], timeout=0.05).rc == RC_TIMEOUT


def test_reason_is_the_last_nonempty_line() -> None:
    assert Result(1, "out", "first\n  last \n\n").reason() == "last"
    assert Result(1, "out\n", " \n").reason() == "out"
    assert Result(7).reason() == "exit status 7"


def test_checked_raises_with_the_reason() -> None:
    with pytest.raises(QuorumError, match=r"^E5 ip failed: no such device\. Fix: plug it in$"):
        run_checked(FakeRunner().on("ip", Result(1, "", "no such device")), ["ip", "link"], "E5", "plug it in")

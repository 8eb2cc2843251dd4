# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves the virtual IP away from a load balancer before it is patched."""

from __future__ import annotations

from collections.abc import Callable

from ..core.errors import QuorumError
from ..core.runner import Runner, run_checked
from ..core.waiter import wait_until

#: A peer takes over within a second. The API is down until this time has passed if none does.
TAKEOVER_SECONDS = 10.0


def leave(runner: Runner, endpoint_problem: Callable[[], str], timeout: float = TAKEOVER_SECONDS) -> None:
    """Stop keepalived, which hands the virtual IP over. Start it again and raise QuorumError if no peer serves it."""
    _keepalived(runner, "stop")
    try:
        wait_until(
            endpoint_problem,
            lambda reason: [reason] if reason else [],
            timeout,
            "E2805",
            "repair keepalived on another load balancer (check.yml shows the cause), then run again",
            summary="this host was not patched, because no other load balancer took over the virtual IP",
        )
    except QuorumError:
        rejoin(runner)
        raise


def rejoin(runner: Runner) -> None:
    """Start keepalived. It does not take the virtual IP back from a healthy peer."""
    _keepalived(runner, "start")


def _keepalived(runner: Runner, verb: str) -> None:
    run_checked(
        runner, ["systemctl", verb, "keepalived.service"], "E2805", "read journalctl -u keepalived", timeout=120
    )

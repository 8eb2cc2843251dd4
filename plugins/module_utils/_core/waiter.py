# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Poll until a condition is met."""

from __future__ import annotations

import os
import time
from typing import Callable, TypeVar

from . import progress
from .errors import QuorumError

State = TypeVar("State")

#: Polling takes at most a quarter of a CPU, or it would starve what it waits for on a slow host.
PAUSE_PER_BUSY_SECOND = 3


def wait_until(
    observe: Callable[[], State],
    missing: Callable[[State], list[str]],
    timeout: float,
    code: str,
    fix: str = "",
    interval: float = 0.5,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
    summary: str = "",
) -> State:
    """Call `observe` until `missing` returns an empty list for its result, and return that result.

    `missing` describes each unmet condition in a short sentence. `timeout` and `interval` are in seconds. `observe` is
    called at least once. On timeout, raises QuorumError with the unmet conditions. `summary` says what did not happen
    in time, such as "the pod did not start", and begins the message.
    """
    deadline, has_waited = clock() + timeout, False
    while True:
        started, used = clock(), _cpu_seconds()
        state = observe()
        busy = min(clock() - started, _cpu_seconds() - used)
        unmet = missing(state)
        if not unmet:
            if has_waited:
                progress.report("")
            return state
        if clock() + interval > deadline:
            prefix = f"{summary} within" if summary else "timed out after"
            details = "; ".join(progress.summarize(unmet, code))
            raise QuorumError(code, f"{prefix} {round(timeout, 1):g} s: {details}", fix)
        progress.report(f"Waiting: {'; '.join(unmet)}")
        has_waited = True
        sleep(max(interval, min(busy * PAUSE_PER_BUSY_SECOND, deadline - clock())))


def _cpu_seconds() -> float:
    """The CPU time of this process and of the commands that it has run."""
    return sum(os.times()[:4])

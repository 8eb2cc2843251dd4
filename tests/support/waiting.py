# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Poll for a condition, instead of sleeping for a fixed time."""

from __future__ import annotations

import os
import time
from collections.abc import Callable

#: How many times slower than a lab node the hosts are. All test timeouts are multiplied by it.
PATIENCE = float(os.environ.get("QUORUM_PATIENCE", "1"))


class WaitTimeoutError(Exception):
    """A wait timed out. The message says what was still missing."""


def wait_until(missing: Callable[[], str], *, timeout: float, what: str, interval: float = 0.5) -> float:
    """Call `missing` until it returns "", and return the elapsed seconds.

    `missing` describes the unmet condition. Network errors are retried. After `timeout` seconds, scaled for slow hosts,
    WaitTimeoutError is raised with the last description.
    """
    begin, limit = time.monotonic(), timeout * PATIENCE
    while True:
        try:
            answer = missing()
        except (OSError, ValueError) as error:
            answer = f"{type(error).__name__}: {error}"
        elapsed = time.monotonic() - begin
        if not answer:
            return elapsed
        if elapsed > limit:
            raise WaitTimeoutError(f"{what}: not within {limit:g} s: {answer}")
        time.sleep(interval)

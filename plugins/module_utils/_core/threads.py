# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run independent probes concurrently. Failures and timeouts are returned as messages, not raised."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from . import log_lines
from .errors import QuorumError


class Probed(NamedTuple):
    """Results by probe name. The result of a failed probe is None, and `failed` has its error message."""

    results: dict[str, Any]
    failed: dict[str, str]
    timed_out: list[str]


def parallel(jobs: Mapping[str, Callable[[], object]], timeout: float, share: float = 1.0) -> Probed:
    """Run jobs in threads, for at most `timeout` seconds. An exception in a job becomes an error message.

    `share` is the fraction of the jobs that may run at the same time.
    """
    slots = threading.Semaphore(math.ceil(len(jobs) * share))
    outcomes: dict[str, tuple[object, str]] = {}

    def run(name: str, job: Callable[[], object]) -> None:
        try:
            with slots:
                outcomes[name] = job(), ""
        except Exception as error:
            outcomes[name] = None, error_message(error)

    threads = [threading.Thread(target=run, args=item, daemon=True) for item in jobs.items()]
    for thread in threads:
        thread.start()
    deadline = time.monotonic() + timeout
    for thread in threads:
        thread.join(max(0.0, deadline - time.monotonic()))
    finished = dict(outcomes)  # copied, because a thread that timed out may still write its result
    all_outcomes = {name: finished.get(name, (None, f"timed out after {timeout:.0f} s")) for name in jobs}
    return Probed(
        {name: result for name, (result, _reason) in all_outcomes.items()},
        {name: reason for name, (_result, reason) in all_outcomes.items() if reason},
        sorted(name for name in jobs if name not in finished),
    )


def error_message(error: Exception) -> str:
    """Why a probe failed, in one line and without secrets."""
    return log_lines.sanitized(error.problem if isinstance(error, QuorumError) else f"{type(error).__name__}: {error}")

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Asks independent questions at the same time."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping
from typing import Any


def parallel(
    jobs: Mapping[str, Callable[[], Any]], timeout: float, otherwise: Any = None, late: Any = None
) -> dict[str, Any]:
    """Run jobs in threads. One that fails gives `otherwise`, and so does one that takes longer than `timeout` seconds.

    If `late` is given, the second kind gives that, so that they can be told apart.
    """
    results: dict[str, Any] = {}

    def run(name: str, job: Callable[[], Any]) -> None:
        try:
            results[name] = job()
        except Exception:
            results[name] = otherwise  # hosts may be in any condition, so a missing fact is no error

    threads = [threading.Thread(target=run, args=item, daemon=True) for item in jobs.items()]
    for thread in threads:
        thread.start()
    deadline = time.monotonic() + timeout
    for thread in threads:
        thread.join(max(0.0, deadline - time.monotonic()))
    return {name: results.get(name, otherwise if late is None else late) for name in jobs}

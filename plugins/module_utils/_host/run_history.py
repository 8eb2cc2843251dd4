# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The runs that have held the cluster lock on this control plane. The lock's own calls write the file."""

from __future__ import annotations

import contextlib
import json
import os
from collections.abc import Sequence
from typing import TypedDict

from .._core.disk import Disk
from .._core.run_lock import Lock
from . import files

KEPT = 100
SUCCEEDED, FAILED, RUNNING, INTERRUPTED = "succeeded", "failed", "running", "interrupted"
PARTIAL = "skipped hosts"  # it succeeded on the others


class Run(TypedDict):
    """`id` is the lock's name, and `started` is in epoch seconds. `result` is "" until the run releases the lock."""

    id: str
    started: float
    who: str
    playbook: str  # with its --tags
    options: str  # those that narrow it further
    collection: str
    commit: str  # of the inventory
    result: str


def read(path: str, lock: Lock | None, now: float) -> list[Run]:
    """Oldest first. A run without a result is still running only if it has the lock."""
    holder = lock.name if lock and lock.expires > now else ""
    runs = _stored(path)
    for run in runs:
        run["result"] = run["result"] or (RUNNING if run["id"] == holder else INTERRUPTED)
    return runs


def begin(path: str, run: Run) -> None:
    """Keep the newest runs, and the last success of each playbook."""
    runs = _stored(path)
    if all(one["id"] != run["id"] for one in runs):
        successes = {one["playbook"]: one for one in runs if one["result"] == SUCCEEDED}
        older = [one for one in runs[: 1 - KEPT] if one in successes.values()]
        _write(path, [*older[-KEPT:], *runs[1 - KEPT :], run])


def end(path: str, lock_name: str, result: str) -> None:
    """Does nothing after a reset has removed the file."""
    runs = _stored(path)
    for run in (one for one in runs if one["id"] == lock_name):
        run["result"] = result
        _write(path, runs)


def _stored(path: str) -> list[Run]:
    try:
        return [one for one in json.loads(Disk().read(path)) if one.keys() >= Run.__annotations__.keys()]
    except (ValueError, TypeError, AttributeError):
        return []


def _write(path: str, runs: Sequence[Run]) -> None:
    text = "[\n" + ",\n".join(map(json.dumps, runs)) + "\n]\n"
    with contextlib.suppress(OSError):  # a full or read-only disk must not block a repair
        files.replace(path, text.encode(), lambda new: os.chmod(new, 0o600))

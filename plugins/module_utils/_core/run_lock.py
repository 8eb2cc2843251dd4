# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The cluster lock on a host: a file on a tmpfs that records the holder, the start time and the expiry time.

A reboot removes it. If its holder dies, the lock expires.
"""

from __future__ import annotations

import fcntl
import json
import os
import time
from dataclasses import asdict, dataclass

from .disk import Disk
from .errors import QuorumError
from .long_command import RUN_DIRECTORY, remove_files, write_private

FILE = "lock.json"
#: The run ID of a timer is this prefix and its node name. Its lock expires after TIMER_SECONDS.
TIMER_PREFIX, TIMER_SECONDS = "timer/", 900


@dataclass(frozen=True)
class Lock:
    """A held lock. `run_id` is unique, `who` is the holder's display name, times are epoch seconds."""

    run_id: str
    who: str
    since: float
    expires: float
    shared: bool = False  # also recorded in the Lease of _api/cluster_lock.py

    @property
    def is_timer(self) -> bool:
        return self.run_id.startswith(TIMER_PREFIX)

    def blocks(self, run_id: str, now: float) -> bool:
        return self.run_id != run_id and self.expires > now


def parse(text: str) -> Lock | None:
    """Parse a lock file. None if it is empty or corrupt."""
    try:
        stored = json.loads(text)
        since, expires = float(stored["since"]), float(stored["expires"])
        return Lock(str(stored["run_id"]), str(stored["who"]), since, expires, bool(stored.get("shared")))
    except (ValueError, KeyError, TypeError):
        return None


def refusal(held: Lock | None, run_id: str, dead_run: str, now: float) -> QuorumError | None:
    """The error if another run holds the lock. None if it is free, expired, or held by `run_id` or `dead_run`."""
    if held is None or held.run_id == dead_run or not held.blocks(run_id, now):
        return None
    return QuorumError(
        "E2251",
        f"{held.who} has held the cluster lock since {format_time(held.since)} (run {held.run_id})",
        f"wait for that run to finish; if it was killed, the lock expires at {format_time(held.expires)}",
    )


def format_time(timestamp: float) -> str:
    """Format epoch seconds as a UTC date and time."""
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(timestamp))


class LockFile:
    """The lock file. If two runs try to acquire the lock at once, only one succeeds."""

    def __init__(self, directory: str = RUN_DIRECTORY) -> None:
        self._directory = directory
        self._path = os.path.join(directory, FILE)

    def held(self) -> Lock | None:
        """The current lock, or None."""
        return parse(Disk().read(self._path))

    def take(self, lock: Lock, previous: Lock | None) -> None:
        """Acquire the lock. Raises QuorumError if the file has changed since the caller read `previous` from it."""
        os.makedirs(self._directory, mode=0o700, exist_ok=True)
        with open(self._path + ".guard", "w") as guard:
            fcntl.flock(guard, fcntl.LOCK_EX)
            if self.held() != previous:
                raise QuorumError("E2251", "another run has just acquired the cluster lock", "wait for it to finish")
            write_private(self._path, json.dumps(asdict(lock)))

    def release(self) -> None:
        """Remove the lock."""
        remove_files([self._path])

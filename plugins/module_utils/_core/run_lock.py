# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The cluster lock on a host: a file on a tmpfs that records the holder, the start time and the expiry time.

A run holds it on every control plane. A reboot removes it until the next renewal. If its holder dies, the lock expires.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import os
import time
from collections.abc import Iterator
from dataclasses import asdict, dataclass

from .disk import Disk
from .errors import QuorumError
from .long_command import RUN_DIRECTORY, remove_files, write_private
from .paths import REVOKED_LOCKS, RUN_HISTORY

FILE = "lock.json"
#: The run ID of a timer is this prefix and its node name. Its lock expires after TIMER_SECONDS.
TIMER_PREFIX, TIMER_SECONDS = "timer/", 900
#: A lock that its run keeps alive expires this long after the last renewal.
KEEP_ALIVE_SECONDS = 300
#: A run starts changes only this long after a renewal. A run that breaks the lock waits until that time is over.
VALID_SECONDS = 60
HELD, LOST = "E2251", "E2252"


@dataclass(frozen=True)
class Lock:
    """A held lock. `run_id` is unique, `who` is the holder's display name, times are epoch seconds."""

    run_id: str
    who: str
    since: float
    expires: float
    shared: bool = False  # also recorded in the Lease of _api/cluster_lock.py
    renewed: float = 0  # 0 unless its run keeps it alive

    @property
    def name(self) -> str:
        """A short form of `run_id` that needs no quotes in a shell or in YAML."""
        return "run-" + hashlib.sha256(self.run_id.encode()).hexdigest()[:8]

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
        shared, renewed = bool(stored.get("shared")), float(stored.get("renewed", 0))
        return Lock(str(stored["run_id"]), str(stored["who"]), since, expires, shared, renewed)
    except (ValueError, KeyError, TypeError):
        return None


def refusal(held: Lock) -> QuorumError:
    """The error for a run that needs this lock."""
    renewed = f", and last renewed it at {format_time(held.renewed)}" if held.renewed else ""
    return QuorumError(
        HELD,
        f"{held.who} has held the cluster lock since {format_time(held.since)}{renewed}",
        f"wait for that run to finish; if it was killed, run again with -e kube_break_lock={held.name} "
        f"or after the lock expires at {format_time(held.expires)}",
    )


def lost(reason: str) -> QuorumError:
    """The error for a run that no longer holds the lock."""
    fix = "run the playbook again when the control planes are reachable and no other run is active"
    return QuorumError(LOST, f"this run has lost the cluster lock: {reason}", fix)


def format_time(timestamp: float) -> str:
    """Format epoch seconds as a UTC date and time."""
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(timestamp))


class LockFile:
    """The lock file. If two runs try to acquire the lock at once, only one succeeds.

    `durable` is a copy of the revocations on disk, because the run that takes the lock over may reboot the host.
    """

    def __init__(self, directory: str = RUN_DIRECTORY, durable: str = "") -> None:
        self._directory = directory
        self._path = os.path.join(directory, FILE)
        self._revoked = self._path + ".revoked"
        self._durable = durable or (REVOKED_LOCKS if directory == RUN_DIRECTORY else self._revoked)
        self.history = RUN_HISTORY if directory == RUN_DIRECTORY else os.path.join(directory, "runs.json")

    def held(self) -> Lock | None:
        """The current lock, or None."""
        return parse(Disk().read(self._path))

    def take(self, lock: Lock, previous: Lock | None) -> None:
        """Acquire or renew the lock. Raises QuorumError if another run has done so since the caller read `previous`."""
        with self._guard():
            held = self.held()
            if held and held.run_id != lock.run_id:
                if held != previous:
                    raise refusal(held)
                if held.renewed:
                    self._revoke(held)
            _replace(self._path, json.dumps(asdict(lock)))

    def is_revoked(self, lock: Lock) -> bool:
        """Whether another run has taken this lock over, even if that run has finished since."""
        return lock.name in self._revocations()

    def release(self, run_id: str) -> None:
        """Remove the lock if this run holds it."""
        with self._guard():
            held = self.held()
            if held and held.run_id == run_id:
                remove_files([self._path])

    def _revocations(self) -> set[str]:
        return {name for path in (self._revoked, self._durable) for name in Disk().read(path).split()}

    def _revoke(self, lock: Lock) -> None:
        text = "".join(f"{name}\n" for name in sorted({*self._revocations(), lock.name}))
        _replace(self._revoked, text)
        with contextlib.suppress(OSError):  # a full or read-only disk must not block a repair
            os.makedirs(os.path.dirname(self._durable), mode=0o755, exist_ok=True)
            _replace(self._durable, text)

    @contextlib.contextmanager
    def _guard(self) -> Iterator[None]:
        os.makedirs(self._directory, mode=0o700, exist_ok=True)
        with open(self._path + ".guard", "w") as guard:
            fcntl.flock(guard, fcntl.LOCK_EX)
            yield


def _replace(path: str, content: str) -> None:
    """Write atomically, because readers do not hold the guard."""
    write_private(path + ".new", content)
    os.replace(path + ".new", path)

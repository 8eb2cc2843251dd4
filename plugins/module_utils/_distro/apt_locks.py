# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Waits for the locks of dpkg and apt, and finds the processes that hold them."""

from __future__ import annotations

import fcntl
import os
import struct
from typing import Callable

from .._core.runner import Result
from .._core.waiter import wait_until
from .._host import files as host_files
from . import apt

LOCKS = (
    "/var/lib/dpkg/lock-frontend",
    "/var/lib/dpkg/lock",
    "/var/lib/apt/lists/lock",
    "/var/cache/apt/archives/lock",
)

INTERVAL = 1.0
"""Seconds between polls while another process holds a lock."""

FIX = "wait for the other apt or dpkg process to finish, then run again"


def lock_holder(path: str) -> str:
    """The process that holds an fcntl(2) lock on a file, as `name (pid)`. Empty if there is none."""
    layout = "hhqqi4x"  # struct flock on Linux with 64-bit offsets
    try:
        with open(path, "rb") as stream:
            query = struct.pack(layout, fcntl.F_WRLCK, os.SEEK_SET, 0, 0, 0)
            lock_type, _whence, _start, _length, pid = struct.unpack(layout, fcntl.fcntl(stream, fcntl.F_GETLK, query))
    except OSError:
        return ""
    if lock_type == fcntl.F_UNLCK:
        return ""
    name = host_files.read(f"/proc/{pid}/comm").content or "a process that has exited"
    return f"{name.strip()} (pid {pid})"


def wait_for_locks(timeout: float) -> None:
    """Wait until all locks are free. After `timeout` seconds, raise a QuorumError that names the locking processes."""
    wait_until(
        observe=lambda: {path: lock_holder(path) for path in LOCKS},
        missing=lambda processes: [
            f"{process} holds the lock {path}" for path, process in processes.items() if process
        ],
        timeout=timeout,
        code="E2415",
        fix=FIX,
        interval=INTERVAL,
    )


def retry_while_locked(run: Callable[[], Result], timeout: float) -> Result:
    """Run an apt or dpkg command, and retry for up to `timeout` seconds while another process holds a lock.

    apt itself waits only for dpkg's lock, and dpkg does not wait at all.
    """
    return wait_until(run, apt.lock_errors, timeout, code="E2415", fix=FIX, interval=INTERVAL)

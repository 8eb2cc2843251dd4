# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Identifies a run by its process on the controller, so that a later run can detect a stale cluster lock."""

from __future__ import annotations

import getpass
import os
import socket

SEPARATOR = ":"


def start_time(pid: int) -> str:
    """The start time of a process in clock ticks since boot (proc(5), field 22 of stat); "" if it is unknown."""
    try:
        with open(f"/proc/{pid}/stat") as stream:
            # The name in parentheses may contain spaces; the fields after it do not.
            return stream.read().rpartition(")")[2].split()[19]
    except (OSError, IndexError):
        return ""


def boot_id() -> str:
    """The id of the controller's current boot."""
    try:
        with open("/proc/sys/kernel/random/boot_id") as stream:
            return stream.read().strip()
    except OSError:
        return "-"


def pid_namespace() -> str:
    """The PID namespace of this process, such as `[4026531836]`; "-" without /proc."""
    try:
        return os.readlink("/proc/self/ns/pid").partition(SEPARATOR)[2]
    except OSError:
        return "-"


def run_id(pid: int) -> str:
    """The id of the run with this main process: host name, boot id, PID namespace, PID and start time."""
    return SEPARATOR.join([socket.gethostname(), boot_id(), pid_namespace(), str(pid), start_time(pid)])


def who() -> str:
    """User and host, for messages."""
    try:
        user = getpass.getuser()
    except (KeyError, OSError):
        user = str(os.getuid())
    return f"{user}@{socket.gethostname()}"


def is_gone(run: str) -> bool:
    """Whether a run on this controller has exited. False for runs on other controllers, which cannot be inspected.

    Containers can share host name and boot id without seeing each other's processes, so the PID namespace must match.
    """
    parts = run.split(SEPARATOR)
    if len(parts) != 5:
        return False
    host, run_boot, run_namespace, pid, run_start = parts
    if host != socket.gethostname() or run_namespace != pid_namespace() or not run_start or not pid.isdigit():
        return False
    return run_boot != boot_id() or start_time(int(pid)) != run_start

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Identifies a run by its process on the controller, so that a later run can detect a stale cluster lock."""

import getpass
import os
import socket

SEPARATOR = ":"
HOST_NAME = socket.gethostname()  # read once, because a laptop's name can change with its network during a run


def _stat_field(pid: int, number: int) -> str:
    """A field of /proc/PID/stat, numbered as in proc(5); "" if it is unknown."""
    try:
        with open(f"/proc/{pid}/stat") as stream:
            # The name in parentheses may contain spaces; the fields after it do not.
            return stream.read().rpartition(")")[2].split()[number - 3]
    except OSError, IndexError:
        return ""


def start_time(pid: int) -> str:
    """The start time of a process in clock ticks since boot; "" if it is unknown."""
    return _stat_field(pid, 22)


def is_running(pid: int) -> bool:
    """Whether a process of this user exists. Without /proc, a zombie counts too."""
    try:
        os.kill(pid, 0)
    except OSError:
        return False
    return _stat_field(pid, 3) != "Z"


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
    return SEPARATOR.join([HOST_NAME, boot_id(), pid_namespace(), str(pid), start_time(pid)])


def who() -> str:
    """User and host, for messages."""
    try:
        user = getpass.getuser()
    except KeyError, OSError:
        user = str(os.getuid())
    return f"{user}@{HOST_NAME}"


def is_gone(run: str) -> bool:
    """Whether a run on this controller has exited. False for runs on other controllers, which cannot be inspected.

    Containers can share host name and boot id without seeing each other's processes, so the PID namespace must match.
    So must the boot id, because two machines can have the same name.
    """
    parts = run.split(SEPARATOR)
    if len(parts) != 5:
        return False
    host, run_boot, run_namespace, pid, run_start = parts
    if (host, run_boot, run_namespace) != (HOST_NAME, boot_id(), pid_namespace()) or not run_start or not pid.isdigit():
        return False
    return start_time(int(pid)) != run_start

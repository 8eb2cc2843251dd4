# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds what a minimal operating system lacks: a time daemon, D-Bus, and inotify limits that suit a node."""

from __future__ import annotations

from .._core.disk import Disk
from . import inotify
from .kernel import KernelView

TIME_SYNC, INOTIFY, DBUS = "time_sync", "inotify", "dbus"
# Not systemd-timesyncd: it depends on one exact version of systemd, so installing it can upgrade systemd.
TIME_PACKAGE = "chrony"
_TIME_DAEMONS = (
    "chronyd",
    "systemd-timesyncd",
    "ntpd",
    "openntpd",
    "ntp-daemon",
    "phc2sys",
    "ptpd",
    "sfptpd",
    "htpdate",
)
_DIRECTORIES = ("/usr/sbin", "/usr/bin", "/usr/local/sbin", "/usr/local/bin", "/usr/lib/systemd", "/lib/systemd")
_PROCESS_NAME_LENGTH = 15


def missing(kernel: KernelView) -> list[str]:
    """What this host lacks. A container lacks nothing, because its clock and its limits belong to its own host."""
    if kernel.disk.exists("/run/systemd/container"):
        return []
    needed = {
        INOTIFY: bool(inotify.pending(kernel)),
        TIME_SYNC: not _has_time_daemon(kernel.disk),
        DBUS: not kernel.disk.exists("/run/dbus/system_bus_socket"),  # through it, the kubelet delays a shutdown
    }
    return [name for name, is_needed in needed.items() if is_needed]


def _has_time_daemon(disk: Disk) -> bool:
    """Whether a daemon is installed, even a disabled one, or runs from somewhere else, such as a pod."""
    if any(disk.exists(f"{directory}/{name}") for directory in _DIRECTORIES for name in _TIME_DAEMONS):
        return True
    running = {disk.read(f"/proc/{pid}/comm").strip() for pid in disk.names("/proc") if pid.isdigit()}
    return any(name[:_PROCESS_NAME_LENGTH] in running for name in _TIME_DAEMONS)

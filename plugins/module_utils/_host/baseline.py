# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds what a minimal operating system lacks: a time daemon, D-Bus, and inotify limits that suit a node."""

from __future__ import annotations

import os

from .._core.disk import Disk
from . import inotify
from .kernel import KernelView

TIME_SYNC, INOTIFY, DBUS, LOCAL_VOLUMES = "time_sync", "inotify", "dbus", "local_volumes"
VOLUME_DIRECTORY = "/opt/local-path-provisioner"  # each volume in it is world-writable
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
    """What this host lacks. A container's clock and limits belong to its own host."""
    volumes = kernel.disk.path(VOLUME_DIRECTORY)
    needed = {LOCAL_VOLUMES: os.path.isdir(volumes) and bool(os.stat(volumes).st_mode & 0o077)}
    if not kernel.disk.exists("/run/systemd/container"):
        needed.update({INOTIFY: bool(inotify.pending(kernel)), TIME_SYNC: not _has_time_daemon(kernel.disk)})
        needed[DBUS] = not kernel.disk.exists("/run/dbus/system_bus_socket")  # the kubelet delays a shutdown by it
    return [name for name, is_needed in needed.items() if is_needed]


def _has_time_daemon(disk: Disk) -> bool:
    """Whether a daemon is installed, even a disabled one, or runs from somewhere else, such as a pod."""
    if any(disk.exists(f"{directory}/{name}") for directory in _DIRECTORIES for name in _TIME_DAEMONS):
        return True
    running = {disk.read(f"/proc/{pid}/comm").strip() for pid in disk.names("/proc") if pid.isdigit()}
    return any(name[:_PROCESS_NAME_LENGTH] in running for name in _TIME_DAEMONS)

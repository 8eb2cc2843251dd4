# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Add this host's full file systems to an error message. Most programs report them as a timeout or a failed step."""

from __future__ import annotations

import os
import re

from .disk import Disk

FIX = "free up disk space"
_NO_SPACE = re.compile("no space left on device|disk quota exceeded", re.IGNORECASE)
# Network file systems are omitted, because statvfs(3) can hang on them.
_LOCAL_TYPES = re.compile("ext[234]|xfs|btrfs|zfs|f2fs|vfat|tmpfs|overlay")
# The mounts of the kernel, of containers and of their volumes.
_UNRELATED = re.compile("^/(dev|proc|sys|run/)|/(pods|plugins|overlay2|rootfs)(/|$)")
_FULL_BYTES, _FULL_PERCENT = 16 << 20, 2


def file_systems(disk: Disk) -> list[str]:
    """A description of each writable local file system that has no free space or inodes."""
    found: dict[str, str] = {}
    mounts = (line.split() for line in disk.read("/proc/self/mounts").splitlines())
    for source, escaped, kind, options in (words[:4] for words in mounts if len(words) > 3):
        point = escaped.replace("\\040", " ")
        if not _LOCAL_TYPES.fullmatch(kind) or "rw" not in options.split(",") or _UNRELATED.search(point):
            continue
        if shortage := _shortage(disk.path(point)):
            found.setdefault(source if source.startswith("/") else point, f"{point} ({shortage})")
    return list(found.values())


def _shortage(path: str) -> str:
    try:
        status = os.statvfs(path)
    except OSError:
        return ""
    available = status.f_bavail * status.f_frsize
    if available < _FULL_BYTES and 100 * status.f_bavail < _FULL_PERCENT * status.f_blocks:
        return f"{available >> 20} MiB available"
    return "no free inodes" if status.f_files and not status.f_ffree else ""


def explain(message: str, disk: Disk) -> str:
    """The message of a failed module. Its fix stays, because it may also say how to resume."""
    problem, _separator, fix = message.partition(" Fix: ")
    if full := file_systems(disk):
        problem += f" Full file systems on this host: {', '.join(full)}."
    # Only the message shows that space is the cause. Its writer may already have deleted what it wrote.
    if _NO_SPACE.search(message) and not fix.startswith(FIX):
        fix = f"{FIX} first; if that is not enough, {fix}" if fix else f"{FIX}, then run again"
    return f"{problem} Fix: {fix}" if fix else problem

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a host records while it is patched, so that the next run can resume after an interruption."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from typing import NamedTuple

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import RUN_DIRECTORY
from .._core.paths import PATCH_PROGRESS
from .._host import files

BOOT_ID = "/proc/sys/kernel/random/boot_id"
#: Exists from a host's return to service until the end of the run, so that a resumed run does not reboot it again.
REBOOTED = f"{RUN_DIRECTORY}/patch-rebooted"


class Progress(NamedTuple):
    """The boot in which the host was updated, and the names of the probes that passed before."""

    boot_id: str
    probes: Sequence[str]


def boot_id(disk: Disk) -> str:
    return disk.read(BOOT_ID).strip()


def save(disk: Disk, progress: Progress) -> None:
    files.replace(disk.path(PATCH_PROGRESS), json.dumps(progress._asdict()).encode(), lambda _new: None)


def load(disk: Disk) -> Progress | None:
    """The record of a host that has not returned to service yet."""
    if not disk.exists(PATCH_PROGRESS):
        return None
    try:
        return Progress(**json.loads(disk.read(PATCH_PROGRESS)))
    except (ValueError, TypeError) as error:
        raise QuorumError("E2807", f"{PATCH_PROGRESS} is corrupt: {error}", "delete the file and run again") from error


def was_rebooted(disk: Disk) -> bool:
    """Whether this run, or the interrupted one before it, has rebooted the host."""
    progress = load(disk)
    return progress.boot_id != boot_id(disk) if progress else disk.exists(REBOOTED)


def complete(disk: Disk) -> None:
    """Record that the host is back in service."""
    if was_rebooted(disk):
        files.replace(disk.path(REBOOTED), b"", lambda _new: None)
    disk.remove(PATCH_PROGRESS)
    disk.remove_if_empty(os.path.dirname(PATCH_PROGRESS))


def end_run(disk: Disk) -> None:
    disk.remove(REBOOTED)

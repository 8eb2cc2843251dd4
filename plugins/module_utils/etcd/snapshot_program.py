# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The program that takes scheduled etcd snapshots, and its files on a host."""

from __future__ import annotations

import os
from typing import NamedTuple

from ..core import paths
from ..host import files as host_files
from ..host import zipapp
from . import snapshot_job


class Paths(NamedTuple):
    """Paths of the program, its units, and the file in which systemd records the last run."""

    program: str
    service: str
    stamp: str
    timer: str


PATHS = Paths(
    "/usr/local/lib/quorum-etcd-snapshot.pyz",
    "/etc/systemd/system/quorum-etcd-snapshot.service",
    "/var/lib/systemd/timers/stamp-quorum-etcd-snapshot.timer",
    paths.SNAPSHOT_TIMER,
)


def build() -> bytes:
    """The content of the zip application."""
    return zipapp.build(snapshot_job)


def read(path: str) -> bytes:
    """The content of a file. Empty if there is none."""
    try:
        with open(path, "rb") as file:
            return file.read()
    except FileNotFoundError:
        return b""


def put(path: str, content: bytes) -> None:
    """Replace the program atomically."""
    host_files.replace(path, content, lambda new: os.chmod(new, 0o644))

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Temporary files and directories for secrets."""

from __future__ import annotations

import contextlib
import os
import shutil
import tempfile
import time
from collections.abc import Iterator

# A tmpfs on every host with systemd, so that unencrypted secrets never reach a disk.
TMPFS_DIRECTORY = "/run/quorum"
PREFIX = "sealed-"
STALE_SECONDS = 600.0  # openssl times out after 120 s, so older directories are leftovers of killed runs


@contextlib.contextmanager
def private_file(directory: str, prefix: str, text: str) -> Iterator[str]:
    """Yield the path of a temporary file that only its owner can read."""
    os.makedirs(directory, mode=0o700, exist_ok=True)
    with tempfile.NamedTemporaryFile("w", dir=directory, prefix=prefix, encoding="utf-8") as file:
        file.write(text)
        file.flush()
        yield file.name


def private_directory() -> tempfile.TemporaryDirectory[str]:
    """A temporary directory in memory that only this user can read, for use during one short command."""
    return tempfile.TemporaryDirectory(prefix=PREFIX, dir=_tmpfs_directory())


def _tmpfs_directory() -> str | None:
    """Create the tmpfs directory and remove the leftovers of killed runs. None if /run is not writable."""
    if not os.access(os.path.dirname(TMPFS_DIRECTORY), os.W_OK):
        return None
    os.makedirs(TMPFS_DIRECTORY, mode=0o700, exist_ok=True)
    for entry in os.scandir(TMPFS_DIRECTORY):
        # Ignore errors: another run may remove its own directory, or the same leftover, now.
        with contextlib.suppress(FileNotFoundError):
            if entry.name.startswith(PREFIX) and time.time() - entry.stat().st_mtime > STALE_SECONDS:
                shutil.rmtree(entry.path, ignore_errors=True)
    return TMPFS_DIRECTORY

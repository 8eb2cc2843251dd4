# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's cache: one directory that holds all of its files."""

import fcntl
import hashlib
import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from lab.progress import say

CACHE = Path(os.environ.get("QUORUM_LAB_CACHE") or Path.home() / ".cache" / "quorum-lab").resolve()
BINARIES = CACHE / "bin"
MIRROR = CACHE / "mirror"
KEYS = CACHE / "keys"
CLUSTERS = CACHE / "clusters"
LOCKS = CACHE / "locks"
SSH_KEY = KEYS / "ssh"


def fingerprint(*parts: str | bytes) -> str:
    """Return a short hash of a recipe's parts."""
    digest = hashlib.sha256()
    for part in parts:
        digest.update(hashlib.sha256(part if isinstance(part, bytes) else part.encode()).digest())
    return digest.hexdigest()[:12]


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Hold a cache lock. The kernel releases it even if the process is killed."""
    LOCKS.mkdir(parents=True, exist_ok=True)
    with (LOCKS / f"{name}.lock").open("w", encoding="utf-8") as handle:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"Waiting for another lab command that holds the lock {name}")
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield


@contextmanager
def new_directory(target: Path) -> Iterator[Path]:
    """Yield an empty directory that replaces `target` only if the block succeeds.

    Leftovers of a killed run are removed first, so the caller must hold the target's lock.
    """
    work = target.with_name(f"{target.name}.tmp")
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    yield work
    shutil.rmtree(target, ignore_errors=True)
    work.rename(target)


@contextmanager
def scratch_directory(path: Path) -> Iterator[Path]:
    """Yield an empty temporary directory. Leftovers of a killed run are removed first."""
    shutil.rmtree(path, ignore_errors=True)
    path.mkdir(parents=True)
    try:
        yield path
    finally:
        shutil.rmtree(path, ignore_errors=True)


def write_file(path: Path, content: str | bytes, mode: int = 0o644) -> None:
    """Write a file atomically."""
    path.parent.mkdir(parents=True, exist_ok=True)
    work = path.with_name(f".{path.name}.tmp")
    work.write_bytes(content if isinstance(content, bytes) else content.encode())
    work.chmod(mode)
    work.replace(path)


def read_state(path: Path) -> dict[str, str]:
    """Return the content of a JSON state file, which is empty if the file is missing or corrupt."""
    try:
        state: dict[str, str] = json.loads(path.read_text(encoding="utf-8"))
    except OSError, ValueError:
        return {}
    return state

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replaces files on a host, so that they can be put back even after the process was killed.

Each original is kept as a hidden hard link beside it. That costs no space, and preserves owner, mode and SELinux label.
Files must therefore be replaced atomically, never rewritten in place.
"""

from __future__ import annotations

import json
import os
import posixpath
import shutil
from collections.abc import Sequence
from typing import NamedTuple

from .._core.disk import Disk
from .._host import files
from .layout import ARCHIVES, STATE

JOURNAL = f"{STATE}/transaction.json"


class _Journal(NamedTuple):
    step: str = ""  # empty while the originals are not needed: before the first change, and after the commit
    existing: Sequence[str] = ()
    new: Sequence[str] = ()


def write(disk: Disk, path: str, text: str, mode: int = 0o644) -> None:
    """Replace a file atomically."""
    files.replace(disk.path(path), text.encode(), lambda new: os.chmod(new, mode))


def original(path: str, suffix: str = "kubespray") -> str:
    directory, name = posixpath.split(path)
    return f"{directory}/.{name}.{suffix}"


class Transaction:
    """The one change that may be in progress on this host."""

    def __init__(self, disk: Disk, journal: str = JOURNAL, name: str = "kubespray") -> None:
        """`name` is the suffix of the hidden files, and the directory in ARCHIVES."""
        self._disk, self._path, self._name = disk, journal, name

    @property
    def step(self) -> str:
        """The step that was begun, but neither committed nor rolled back."""
        return self._journal().step

    def has(self, path: str) -> bool:
        """Whether the step replaces or removes this file."""
        return path in self._journal().existing

    def begin(self, step: str, paths: Sequence[str]) -> None:
        """Save the files that the step will replace, create or remove."""
        self.end()
        existing = [path for path in paths if self._disk.exists(path)]
        self._save(_Journal("", existing))
        for path in existing:
            self._link(path, original(path, self._name))
            if path.startswith("/etc/"):
                self._archive(path)
        self._save(_Journal(step, existing, [path for path in paths if path not in existing]))

    def restore(self) -> None:
        """Put the files back. It can be repeated until `end`."""
        journal = self._journal()
        for path in journal.new:
            self._disk.remove(path)
        for path in journal.existing if journal.step else ():
            self._link(original(path, self._name), path)

    def end(self) -> None:
        """Keep the files as they are now."""
        existing = self._journal().existing
        if existing:
            self._save(_Journal("", existing))
        for path in existing:
            self._disk.remove(original(path, self._name))
        self._disk.remove(self._path)

    def _link(self, source: str, target: str) -> None:
        self._disk.remove(target)
        os.link(self._disk.path(source), self._disk.path(target), follow_symlinks=False)

    def _archive(self, path: str) -> None:
        archive = f"{ARCHIVES}/{self._name}"
        copy = self._disk.path(archive + path)
        os.makedirs(self._disk.path(archive), mode=0o700, exist_ok=True)
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        shutil.copy(self._disk.path(path), copy)

    def _journal(self) -> _Journal:
        return _Journal(*json.loads(self._disk.read(self._path) or "[]"))

    def _save(self, journal: _Journal) -> None:
        write(self._disk, self._path, json.dumps(journal), 0o600)

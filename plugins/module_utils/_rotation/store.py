# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory in which a host keeps the old and the new keys until a rotation ends."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from typing import NamedTuple

from .._core import paths
from .._core.advice import HostAction, Route, Run, advise
from .._core.disk import Disk, private_opener
from .._core.errors import QuorumError
from .._host import files as host_files
from . import stages
from .layout import ISSUERS, Pair

OLD, NEW = f"{paths.ROTATION}/old.json", f"{paths.ROTATION}/new.json"
LOST_FIX = advise(Route(HostAction.REPLACE.of(), Run("cluster")))


class Generations(NamedTuple):
    """The old and the new keys and certificates, by name."""

    old: dict[str, Pair]
    new: dict[str, Pair]

    @classmethod
    def from_json(cls, *generations: Mapping[str, Sequence[str]]) -> Generations:
        return cls(*({name: Pair(*pair) for name, pair in pairs.items()} for pairs in generations))

    def to_json(self) -> list[dict[str, list[str]]]:
        return [{name: list(pair) for name, pair in pairs.items()} for pairs in self]

    def kept_first(self, journal: stages.Journal) -> tuple[dict[str, Pair], dict[str, Pair]]:
        return (self.old, self.new) if journal.abandoned else (self.new, self.old)


@dataclass(frozen=True)
class Store:
    disk: Disk

    @contextlib.contextmanager
    def locked(self) -> Iterator[None]:
        """Wait for the module of an interrupted run, which may still be working on this host."""
        host_files.make_directory(self.disk.path(paths.PKI))
        descriptor = os.open(self.disk.path(paths.PKI), os.O_RDONLY)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            yield
        finally:
            os.close(descriptor)

    def create(self) -> None:
        self.remove()
        os.mkdir(self.disk.path(paths.ROTATION), 0o700)

    def remove(self) -> None:
        """Delete the keys, then the journal, so that an interrupted cleanup is repeated."""
        for path in (OLD, NEW, paths.ROTATION):
            self.disk.clear(path)

    @property
    def journal(self) -> stages.Journal:
        journal = stages.read_journal(self.disk)
        if journal is None:
            raise QuorumError("E2910", f"{paths.ROTATION_JOURNAL} is missing", LOST_FIX)
        return journal

    def record(self, journal: stages.Journal) -> None:
        self.write({paths.ROTATION_JOURNAL: json.dumps(asdict(journal))})

    def finish(self, stage: str) -> None:
        self.record(replace(self.journal, finished=stage, interrupted=False))

    @property
    def kept(self) -> dict[str, Pair]:
        """The keys and certificates that remain after the rotation."""
        return self.load(OLD if self.journal.abandoned else NEW)

    @property
    def dropped(self) -> dict[str, Pair]:
        return self.load(NEW if self.journal.abandoned else OLD)

    @property
    def shared(self) -> Generations:
        """The cluster's keys, without this host's own certificates."""
        stored = map(self.load, (OLD, NEW))
        return Generations(*({name: pair for name, pair in one.items() if name not in ISSUERS} for one in stored))

    def load(self, path: str) -> dict[str, Pair]:
        try:
            return {name: Pair(*pair) for name, pair in json.loads(self.disk.read(path)).items()}
        except (ValueError, TypeError, AttributeError) as error:
            raise QuorumError("E2910", f"{path} is missing or corrupt", LOST_FIX) from error

    def save(self, path: str, pairs: Mapping[str, Pair]) -> None:
        self.write({path: json.dumps(pairs)})

    def write(self, files: Mapping[str, str]) -> None:
        """Replace files, keeping their owners, modes and symbolic links. New files are private.

        All are written before the first is renamed, so a full disk never separates a certificate from its key.
        """
        targets = {os.path.realpath(self.disk.path(path)): text for path, text in files.items()}
        temporary = {path: f"{os.path.dirname(path)}/.{os.path.basename(path)}.rotation" for path in targets}
        try:
            for path, text in targets.items():
                _write_like(temporary[path], text, path)
            for path in targets:
                os.replace(temporary[path], path)
            for directory in set(map(os.path.dirname, targets)):
                _sync(directory)  # after a power loss, the journal must not be ahead of the files
        except OSError as error:
            for path in temporary.values():
                with contextlib.suppress(OSError):
                    os.remove(path)
            fix = "make the file system writable or free some space, and run again"
            raise QuorumError("E2911", f"the keys cannot be written: {error}", fix) from error


def _write_like(path: str, text: str, model: str) -> None:
    with open(path, "w", encoding="utf-8", opener=private_opener) as file:
        if os.path.exists(model):
            info = os.stat(model)
            os.fchown(file.fileno(), info.st_uid, info.st_gid)
            os.fchmod(file.fileno(), info.st_mode)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())


def _sync(directory: str) -> None:
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)

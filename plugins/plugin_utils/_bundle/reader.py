# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a bundle in place. Nothing is extracted, so a member's name never becomes a path on the controller."""

from __future__ import annotations

import hashlib
import json
import os
import re
import tarfile
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from typing import BinaryIO, NamedTuple

from ...module_utils._core.errors import QuorumError
from ...module_utils._facts import records
from .manifest import CHECKSUM, FORMAT, MANIFEST, Manifest

CHUNK = 1 << 20
_MAX_MANIFEST = 32 << 20
_BLOCK = tarfile.BLOCKSIZE
_PATH = re.compile(r"\w[\w.+~^-]*(/\w[\w.+~^-]*)*", re.ASCII)


class _Extent(NamedTuple):
    offset: int
    size: int


class Bundle:
    """A bundle whose manifest and tar headers are verified. Contents are verified as they are read.

    It keeps no file open, so threads and forked workers can share it.
    """

    def __init__(self, path: str) -> None:
        self.path = path
        with self._open() as stream:
            headers = self._headers(stream)
            self.sha256, self.manifest = self._read_manifest(stream, headers)
            self._extents = self._match_members(headers)

    def chunks(self, member: str) -> Iterator[bytes]:
        """Stream a member. If it is damaged, the error is raised after the last chunk."""
        digest = hashlib.sha256()
        offset, remaining = self._extents[member]
        with self._open() as stream:
            stream.seek(offset)
            while chunk := stream.read(min(CHUNK, remaining)):
                remaining -= len(chunk)
                digest.update(chunk)
                yield chunk
        if digest.hexdigest() != self.manifest.members[member].sha256:
            raise self._damaged(f"wrong SHA-256 of {member}")

    def read(self, member: str) -> bytes:
        return b"".join(self.chunks(member))

    def verify(self) -> None:
        """Read all members, and raise one error that names the damaged ones."""
        damaged = []
        for member in self._extents:
            try:
                deque(self.chunks(member), maxlen=0)
            except QuorumError as error:
                if error.code != "E2446":
                    raise
                damaged.append(member)
        if damaged:
            raise self._damaged(f"wrong SHA-256 of {', '.join(damaged)}")

    @contextmanager
    def _open(self) -> Iterator[BinaryIO]:
        if os.path.exists(self.path) and not os.path.isfile(self.path):
            raise self._unreadable("it is not a regular file")
        try:
            with open(self.path, "rb") as stream:
                yield stream
        except OSError as error:
            raise self._unreadable(error.strerror or str(error)) from error

    def _headers(self, stream: BinaryIO) -> Iterator[tuple[str, _Extent]]:
        """Walk the archive. `tarfile.open` would take a damaged header for its end, and follow extended headers."""
        offset, length = 0, os.fstat(stream.fileno()).st_size
        while (block := os.pread(stream.fileno(), _BLOCK, offset)) != bytes(_BLOCK):
            try:
                header = tarfile.TarInfo.frombuf(block, "ascii", "replace")
            except tarfile.HeaderError as error:
                if offset == 0:
                    raise self._unreadable("it is not an uncompressed tar archive") from error
                raise self._damaged(f"invalid tar header at byte {offset}") from error
            if offset == 0 and header.name != MANIFEST:
                raise self._unreadable(f"it does not start with {MANIFEST}")
            if not _PATH.fullmatch(header.name):
                raise self._damaged(f"the path {header.name!r} is invalid or outside the bundle's directory")
            if header.type != tarfile.REGTYPE or header.size < 0:
                raise self._damaged(f"{header.name} is not a regular file")
            extent = _Extent(offset + _BLOCK, header.size)
            offset = extent.offset + extent.size + -extent.size % _BLOCK
            if offset + 2 * _BLOCK > length:  # two empty blocks end an archive
                raise self._damaged(f"it is truncated after {length} bytes, at {header.name}")
            yield header.name, extent
        stream.seek(offset)
        while chunk := stream.read(CHUNK):
            if any(chunk):
                raise self._damaged(f"data follows the end of the archive at byte {offset}")

    def _read_manifest(self, stream: BinaryIO, headers: Iterator[tuple[str, _Extent]]) -> tuple[str, Manifest]:
        def read_next(expected: str) -> bytes:
            name, extent = next(headers, ("", _Extent(0, 0)))
            if name != expected or extent.size > _MAX_MANIFEST:
                raise self._damaged(f"{expected} is missing or too large")
            return os.pread(stream.fileno(), extent.size, extent.offset)

        content = read_next(MANIFEST)
        sha256 = hashlib.sha256(content).hexdigest()
        if read_next(CHECKSUM) != f"{sha256}  {MANIFEST}\n".encode():
            raise self._damaged(f"wrong SHA-256 of {MANIFEST}")
        try:
            manifest = records.from_json(Manifest, json.loads(content))
        except (ValueError, RecursionError) as error:
            raise self._damaged(f"{MANIFEST} is not JSON") from error
        if manifest.format > FORMAT:
            raise QuorumError(
                "E2447",
                f"the bundle {self.path} has format {manifest.format}, but this collection reads up to format {FORMAT}",
                "install the collection from the directory controller/ of the bundle",
            )
        if manifest.format < 1:
            raise self._damaged(f"{MANIFEST} has no format")
        return sha256, manifest

    def _match_members(self, headers: Iterator[tuple[str, _Extent]]) -> dict[str, _Extent]:
        extents: dict[str, _Extent] = {}
        for name, extent in headers:
            member = self.manifest.members.get(name)
            if member is None or member.size != extent.size or name in extents:
                raise self._damaged(f"{name} does not match the manifest")
            extents[name] = extent
        if missing := {*self.manifest.members, *self.manifest.referenced_paths()} - extents.keys():
            raise self._damaged(f"it lacks {', '.join(map(repr, sorted(missing)))}")
        return extents

    def _unreadable(self, reason: str) -> QuorumError:
        fix = "set kube_bundle to the file that bundle.yml wrote"
        return QuorumError("E2445", f"cannot read the bundle {self.path}: {reason}", fix)

    def _damaged(self, reason: str) -> QuorumError:
        fix = "copy it again, or build a new one with bundle.yml"
        return QuorumError("E2446", f"the bundle {self.path} is damaged: {reason}", fix)

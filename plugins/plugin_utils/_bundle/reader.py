# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a bundle in place. Nothing is extracted, so a member's name never becomes a path on the controller."""

import hashlib
import json
import os
import re
import tarfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import BinaryIO, NamedTuple

from ...module_utils._core import log_lines
from ...module_utils._core.disk import sha256_of
from ...module_utils._core.errors import QuorumError
from ...module_utils._facts import records
from .manifest import CHECKSUM, FORMAT, MANIFEST, Manifest

CHUNK = 1 << 20
_MAX_MANIFEST_MIB = 32
_MAX_LISTED, _MAX_NAME = 3, 150
_BLOCK = tarfile.BLOCKSIZE
_PATH = re.compile(r"\w[\w.+~^-]*(/\w[\w.+~^-]*)*", re.ASCII)
_COMPRESSORS = {b"\x1f\x8b": "gzip", b"BZh": "bzip2", b"\xfd7zXZ": "xz", b"\x28\xb5\x2f\xfd": "zstd", b"PK\3\4": "zip"}
_USE_ORIGINAL = "set kube_bundle to the file that bundle.yml wrote"
_NOT_REPACKED = f"{_USE_ORIGINAL}, not to a repacked copy"
_JOIN = "if it was split, join all parts with cat"


class _Extent(NamedTuple):
    offset: int
    size: int


class Bundle:
    """A bundle whose manifest and tar headers are verified. Contents are verified as they are read.

    `verify` requires that the whole file has one of the `checksums` (`sha256:HEX`). `sha256` is the manifest's digest.
    It keeps no file open, so threads and forked workers can share it.
    """

    def __init__(self, path: str, *checksums: str) -> None:
        self.path, self._checksums = path, [one.lower() for one in checksums if one]
        with self._open() as stream:
            headers = self._headers(stream)
            self._manifest_extent, self.sha256, self.manifest = self._read_manifest(stream, headers)
            self._extents = self._match_members(headers)

    def chunks(self, member: str) -> Iterator[bytes]:
        """Stream a member. If it is damaged, the error is raised after the last chunk."""
        digest = hashlib.sha256()
        offset, size = self._extents[member]
        with self._open() as stream:
            stream.seek(offset)
            for chunk in _read_until(stream, offset + size):
                digest.update(chunk)
                yield chunk
        if digest.hexdigest() != self.manifest.members[member].sha256:
            raise self._damaged(f"wrong SHA-256 of {member}")

    def read(self, member: str) -> bytes:
        return b"".join(self.chunks(member))

    def verify(self) -> None:
        """Read the file once, and compare it with the checksum and its members with the manifest."""
        # The manifest is read again, so that the one in memory is known to belong to the file with this checksum.
        expected = [(MANIFEST, self._manifest_extent, self.sha256)]
        expected += [(name, extent, self.manifest.members[name].sha256) for name, extent in self._extents.items()]
        whole, damaged = hashlib.sha256(), []
        with self._open() as stream:

            def digest_until(end: int) -> str:
                part = hashlib.sha256()
                for chunk in _read_until(stream, end):
                    part.update(chunk)
                    if self._checksums:
                        whole.update(chunk)
                return part.hexdigest()

            for name, extent, sha256 in expected:
                digest_until(extent.offset)  # padding and headers
                if digest_until(extent.offset + extent.size) != sha256:
                    damaged.append(name)
            digest_until(os.fstat(stream.fileno()).st_size)
        if self._checksums:
            self._require_checksum(whole.hexdigest())
        if damaged:
            raise self._damaged(f"wrong SHA-256 of {_listed(damaged)}")

    def _require_checksum(self, sha256: str) -> None:
        if f"sha256:{sha256}" not in self._checksums:
            problem = f"the bundle {self.path} has sha256:{sha256}, but {self._checksums[-1]} is expected"
            fix = "copy it again; if it is another build, set kube_bundle_checksum to the value that bundle.yml printed"
            raise QuorumError("E2463", problem, fix)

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
        self._require_start(os.pread(stream.fileno(), _BLOCK, 0))
        while (block := os.pread(stream.fileno(), _BLOCK, offset)) != bytes(_BLOCK):
            try:
                header = tarfile.TarInfo.frombuf(block, "ascii", "replace")
            except tarfile.HeaderError as error:
                raise self._damaged(f"invalid tar header at byte {offset}") from error
            if header.type != tarfile.REGTYPE or header.size < 0:
                raise self._damaged(f"{header.name!r} is not a regular file", _NOT_REPACKED)
            if not _PATH.fullmatch(header.name):
                reason = f"the path {header.name!r} is invalid or outside the bundle's directory"
                raise self._damaged(reason, _NOT_REPACKED)
            extent = _Extent(offset + _BLOCK, header.size)
            offset = extent.offset + extent.size + -extent.size % _BLOCK
            if offset + 2 * _BLOCK > length:  # two empty blocks end an archive
                raise self._damaged(
                    f"it is truncated after {length} bytes, at {header.name}", f"copy it again; {_JOIN}"
                )
            yield header.name, extent
        stream.seek(offset)
        while chunk := stream.read(CHUNK):
            if any(chunk):
                raise self._damaged(f"data follows the end of the archive at byte {offset}")

    def _require_start(self, block: bytes) -> None:
        """Tell from the first block what happened to a file that is not a bundle."""
        if not block:
            raise self._unreadable("it is empty", "copy it again")
        for magic, compressor in _COMPRESSORS.items():
            if block.startswith(magic):
                raise self._unreadable(f"it is compressed with {compressor}", "decompress it")
        try:
            name = tarfile.TarInfo.frombuf(block, "ascii", "replace").name
        except tarfile.HeaderError as error:
            raise self._unreadable("it does not start with a tar header", f"{_USE_ORIGINAL}; {_JOIN}") from error
        if name != MANIFEST:
            raise self._unreadable(f"it starts with {name!r} instead of {MANIFEST}", f"{_NOT_REPACKED}; {_JOIN}")

    def _read_manifest(self, stream: BinaryIO, headers: Iterator[tuple[str, _Extent]]) -> tuple[_Extent, str, Manifest]:
        def read_next(expected: str) -> bytes:
            name, extent = next(headers, ("", _Extent(0, 0)))
            if name != expected:
                raise self._damaged(f"{expected} is missing or out of order", _NOT_REPACKED)
            if extent.size > _MAX_MANIFEST_MIB << 20:
                raise self._damaged(f"{expected} is larger than {_MAX_MANIFEST_MIB} MiB")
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
            if self._checksums:  # the advice is to run code from this file
                self._require_checksum(sha256_of(self.path))
            raise QuorumError(
                "E2447",
                f"the bundle {self.path} has format {manifest.format}, but this collection reads up to format {FORMAT}",
                "verify its checksum, and install the collection from its directory controller/",
            )
        if manifest.format < 1:
            raise self._damaged(f"{MANIFEST} has no format")
        return _Extent(_BLOCK, len(content)), sha256, manifest

    def _match_members(self, headers: Iterator[tuple[str, _Extent]]) -> dict[str, _Extent]:
        extents: dict[str, _Extent] = {}
        for name, extent in headers:
            member = self.manifest.members.get(name)
            if member is None or member.size != extent.size or name in extents:
                raise self._damaged(f"{name} does not match the manifest")
            extents[name] = extent
        if missing := {*self.manifest.members, *self.manifest.referenced_paths()} - extents.keys():
            raise self._damaged(f"it lacks {_listed(sorted(missing))}")
        return extents

    def _unreadable(self, reason: str, fix: str = _USE_ORIGINAL) -> QuorumError:
        return QuorumError("E2445", f"cannot read the bundle {self.path}: {reason}", fix)

    def _damaged(self, reason: str, fix: str = "copy it again, or build a new one with bundle.yml") -> QuorumError:
        return QuorumError("E2446", f"the bundle {self.path} is damaged: {reason}", fix)


def _read_until(stream: BinaryIO, end: int) -> Iterator[bytes]:
    while chunk := stream.read(min(CHUNK, max(end - stream.tell(), 0))):
        yield chunk


def _listed(names: Sequence[str]) -> str:
    more = f" and {len(names) - _MAX_LISTED} more" if len(names) > _MAX_LISTED else ""
    return ", ".join(log_lines.printable(name[:_MAX_NAME]) for name in names[:_MAX_LISTED]) + more

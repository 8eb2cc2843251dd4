# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Packs a directory into a bundle. The same content always gives the same bytes."""

import hashlib
import io
import json
import os
import tarfile
from collections.abc import Buffer
from pathlib import Path
from typing import BinaryIO, NamedTuple

from ...module_utils._core.disk import sha256_of
from ...module_utils._facts import records
from .manifest import CHECKSUM, MANIFEST, Manifest, Member

SIZE_LIMIT = 8 << 30  # of a member in a ustar archive


class Digests(NamedTuple):
    """SHA-256 in hexadecimal."""

    manifest: str
    file: str


class _HashingWriter(io.BufferedWriter):
    """Hashes what is written, so that the digest does not depend on what a removable disk returns."""

    def __init__(self, path: Path) -> None:
        super().__init__(io.FileIO(path, "w"))
        self.digest = hashlib.sha256()

    def write(self, data: Buffer, /) -> int:
        self.digest.update(data)
        return super().write(data)


def members(root: Path) -> dict[str, Member]:
    files = sorted(path for path in root.rglob("*") if path.is_file())
    return {str(path.relative_to(root)): Member(path.stat().st_size, sha256_of(path)) for path in files}


def pack(root: Path, manifest: Manifest, archive: Path) -> Digests:
    """Move the members from `root` into the archive."""
    fields = {key: value for key, value in records.to_json(manifest).items() if value or key != "steps"}
    content = json.dumps(fields, indent=1).encode() + b"\n"
    sha256 = hashlib.sha256(content).hexdigest()
    with _HashingWriter(archive) as stream:
        with tarfile.open(fileobj=stream, mode="w", format=tarfile.USTAR_FORMAT) as tar:
            for name, data in ((MANIFEST, content), (CHECKSUM, f"{sha256}  {MANIFEST}\n".encode())):
                _add(tar, name, len(data), io.BytesIO(data))
            for name, member in manifest.members.items():
                with (root / name).open("rb") as source:
                    _add(tar, name, member.size, source)
                (root / name).unlink()  # so that the disk need not hold everything twice
        stream.flush()
        os.fsync(stream.fileno())
    return Digests(sha256, stream.digest.hexdigest())


def _add(tar: tarfile.TarFile, name: str, size: int, source: BinaryIO) -> None:
    header = tarfile.TarInfo(name)
    header.size = size
    tar.addfile(header, source)

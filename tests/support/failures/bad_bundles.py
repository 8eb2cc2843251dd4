# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Damaged and mismatched copies of an air-gap bundle, written without the collection's code."""

from __future__ import annotations

import hashlib
import io
import json
import os
import shutil
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ESCAPE = "files/../../escaped"


def truncated(source: Path, target: Path) -> None:
    shutil.copyfile(source, target)
    os.truncate(target, source.stat().st_size // 2)


def changed_byte(source: Path, target: Path) -> None:
    shutil.copyfile(source, target)
    with tarfile.open(source) as tar, target.open("r+b") as stream:
        largest = max(tar, key=lambda member: member.size)
        offset = largest.offset_data + largest.size // 2
        os.pwrite(stream.fileno(), bytes([os.pread(stream.fileno(), 1, offset)[0] ^ 1]), offset)


def outside_path(source: Path, target: Path) -> None:
    with _edited(source, target, ESCAPE) as manifest:
        manifest["members"][ESCAPE] = {"size": 0, "sha256": hashlib.sha256().hexdigest()}


def other_builder(source: Path, target: Path) -> None:
    """Only the file's checksum tells this one from the original."""
    with _edited(source, target) as manifest:
        manifest["collection"] = "0.0.0"


def other_version(source: Path, target: Path) -> None:
    with _edited(source, target) as manifest:
        manifest["kubernetes"] = "1.35.0"


def other_system(source: Path, target: Path) -> None:
    with _edited(source, target) as manifest:
        manifest["systems"][0].update(os="ubuntu", release="24.04")


def other_architecture(source: Path, target: Path) -> None:
    with _edited(source, target) as manifest:
        for system in manifest["systems"]:
            system["architecture"] = "arm64" if system["architecture"] == "amd64" else "amd64"


@contextmanager
def _edited(source: Path, target: Path, *empty_members: str) -> Iterator[dict[str, Any]]:
    """Yield the manifest, then copy the bundle with it and with a matching checksum."""
    with tarfile.open(source) as old, tarfile.open(target, "w", format=tarfile.USTAR_FORMAT) as new:
        stream = old.extractfile("manifest.json")
        assert stream
        manifest = json.load(stream)
        yield manifest
        text = json.dumps(manifest).encode()
        checksum = f"{hashlib.sha256(text).hexdigest()}  manifest.json\n".encode()
        files = {"manifest.json": text, "manifest.json.sha256": checksum, **dict.fromkeys(empty_members, b"")}
        for name, content in files.items():
            header = tarfile.TarInfo(name)
            header.size = len(content)
            new.addfile(header, io.BytesIO(content))
        for member in old.getmembers()[2:]:
            new.addfile(member, old.extractfile(member))

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Corrupt a good backup in the ways that a restore has to notice."""

from __future__ import annotations

import io
import json
import tarfile
from collections.abc import Callable
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner

Parts = dict[str, bytes]
CUT_OFF = 20_000  # bytes
OTHER_LINE = "3.9.0"


def read(backup: Path) -> Parts:
    """The files in a backup."""
    with tarfile.open(backup) as archive:
        return {entry.name: file.read() for entry in archive if (file := archive.extractfile(entry))}


def write(path: Path, parts: Parts) -> None:
    """Write these files as a backup."""
    with tarfile.open(path, "w") as archive:
        for name, content in parts.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))


def truncated(good: Path, bad: Path, _passphrase: str) -> None:
    """An interrupted copy."""
    bad.write_bytes(good.read_bytes()[:-CUT_OFF])


def one_bit_flipped(good: Path, bad: Path, _passphrase: str) -> None:
    """A disk changed one bit in the middle of the snapshot."""
    parts = read(good)
    snapshot = bytearray(parts[backups.ENCRYPTED_SNAPSHOT])
    snapshot[len(snapshot) // 2] ^= 1
    write(bad, {**parts, backups.ENCRYPTED_SNAPSHOT: bytes(snapshot)})


def other_manifest(good: Path, bad: Path, _passphrase: str) -> None:
    """The plaintext manifest has a different timestamp than the encrypted one."""
    parts = read(good)
    manifest = json.loads(parts[backups.MANIFEST])
    manifest["created"] = "20200101T000000Z"
    write(bad, {**parts, backups.MANIFEST: json.dumps(manifest).encode()})


def newer_etcd_minor(good: Path, bad: Path, passphrase: str) -> None:
    """A newer minor version of etcd wrote the snapshot. All integrity checks pass."""
    parts = read(good)
    manifest = json.loads(parts[backups.MANIFEST])
    manifest["snapshot"]["etcd_version"] = OTHER_LINE
    text = json.dumps(manifest)
    runner = SubprocessRunner()
    content = sealed.with_texts(
        sealed.unseal(runner, parts[backups.SEALED].decode(), passphrase), {backups.MANIFEST: text}
    )
    resealed = sealed.seal(runner, content, passphrase).encode()
    write(bad, {**parts, backups.MANIFEST: text.encode(), backups.SEALED: resealed})


CORRUPTIONS: dict[str, Callable[[Path, Path, str], None]] = {
    "truncated": truncated,
    "one bit flipped": one_bit_flipped,
    "other manifest": other_manifest,
    "other line of etcd": newer_etcd_minor,
}

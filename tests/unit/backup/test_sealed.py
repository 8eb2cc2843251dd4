# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Encrypted archives need the passphrase, stay compatible across releases, and unpack safely."""

from __future__ import annotations

import io
import json
import os
import subprocess
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backup_file, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import temporary
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

from tools.collection_link import ROOT

KEY = "-----BEGIN PRIVATE KEY-----\nsecret\n"
PASSPHRASE = "correct horse battery"
# Existing backups contain such files, so later releases must decrypt them too.
FIRST_FORMAT = {
    "format": "quorum.kubernetes sealed 1",
    "salt": "2TWj7AhXDnRXVlPeSgBLZg==",
    "mac": "6Z3YhSfMwcArOAC+mvIA47UMOD5OJ6omHKou8hRPpvo=",
    "data": "U2FsdGVkX18yia4GEuMAGXHa1iQ8p6FjgnkU7dos/DvUks3PM0YAseayJazmWaEr",
}


def make_keys_quickly(monkeypatch: pytest.MonkeyPatch) -> None:
    """Speed up the key derivation, which deliberately takes most of a second."""
    monkeypatch.setattr(sealed, "CIPHER", [word.replace(str(sealed.ITERATIONS), "1000") for word in sealed.CIPHER])
    monkeypatch.setattr(sealed, "ITERATIONS", 1000)


@pytest.fixture(autouse=True)
def memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Where openssl reads and writes."""
    monkeypatch.setattr(temporary, "TMPFS_DIRECTORY", str(tmp_path / "memory"))
    return tmp_path / "memory"


def test_archive_of_an_earlier_release_decrypts_without_leftovers(memory: Path) -> None:
    assert sealed.unseal(SubprocessRunner(), json.dumps(FIRST_FORMAT), PASSPHRASE) == b"the keys of a cluster"
    assert list(memory.iterdir()) == []


@pytest.mark.parametrize("part", FIRST_FORMAT)
def test_modified_archive_is_rejected_before_decryption(part: str) -> None:
    changed = {**FIRST_FORMAT, part: FIRST_FORMAT[part].swapcase()}
    runner = FakeRunner()
    with pytest.raises(QuorumError, match="E2351"):
        sealed.unseal(runner, json.dumps(changed), PASSPHRASE)
    assert runner.calls == []


@pytest.mark.parametrize("passphrase", ["", "short", "with\nline break in it"])
def test_weak_passphrase_is_rejected(passphrase: str) -> None:
    with pytest.raises(QuorumError, match="E2350"):
        sealed.seal(FakeRunner(), b"", passphrase)


def test_tmpfs_leftovers_of_a_killed_run_are_removed(memory: Path) -> None:
    for name in ("sealed-old", "sealed-now", "lock"):
        (memory / name).mkdir(parents=True)
        (memory / name / "out").write_text(KEY)
    for name in ("sealed-old", "lock"):
        os.utime(memory / name, (0, 0))
    sealed.seal(SubprocessRunner(), b"", PASSPHRASE)
    assert sorted(path.name for path in memory.iterdir()) == ["lock", "sealed-now"]


def test_symlinks_are_followed(tmp_path: Path) -> None:
    disk, directory = tmp_path / "disk", tmp_path / "pki"
    disk.mkdir()
    (disk / "ca.key").write_text(KEY)
    os.link(disk / "ca.key", disk / "same.key")
    (disk / "sa.key").symlink_to("ca.key")
    directory.symlink_to(disk)
    restored = sealed.unpack(sealed.pack([str(directory)]), str(directory), str(tmp_path / "root"))
    assert {Path(path).name: Path(path).read_text() for path in restored} == dict.fromkeys(
        ("ca.key", "same.key", "sa.key"), KEY
    )


@pytest.mark.parametrize(("name", "kind"), [("pki/link", tarfile.SYMTYPE), ("pki/../../shadow", tarfile.REGTYPE)])
def test_archive_with_an_unsafe_entry_extracts_nothing(tmp_path: Path, name: str, kind: bytes) -> None:
    buffer = io.BytesIO(sealed.pack([], {"pki/ca.key": KEY}))
    with tarfile.open(fileobj=buffer, mode="a") as archive:
        entry = tarfile.TarInfo(name)
        entry.type, entry.linkname = kind, "/etc"
        archive.addfile(entry)
    with pytest.raises(QuorumError, match=f"E2352 .*: {name}"):
        sealed.unpack(buffer.getvalue(), "/pki", str(tmp_path / "root"))
    assert not (tmp_path / "root").exists()


def test_a_dangling_symlink_is_skipped(tmp_path: Path) -> None:
    (tmp_path / "ca.key").write_text(KEY)
    (tmp_path / "old.key").symlink_to("missing")
    assert list(sealed.files(sealed.pack([str(tmp_path)])).values()) == [KEY.encode()]
    assert sealed.dangling_symlinks([str(tmp_path)]) == [str(tmp_path / "old.key")]


def test_the_commands_in_the_manual_open_a_backup(tmp_path: Path) -> None:
    section = (ROOT / "docs/backup.md").read_text().split("Open a backup without the collection")[1]
    (tmp_path / "input").write_text("database")
    backup = backup_file.Backup({}, str(tmp_path / "input"), sealed.pack([], {"ca.key": KEY}))
    backup_file.write(SubprocessRunner(), backup, str(tmp_path / "backup.tar"), PASSPHRASE)
    script, environment = (
        section.split("```")[1].removeprefix("sh"),
        {**os.environ, "KUBE_BACKUP_PASSPHRASE": PASSPHRASE},
    )
    subprocess.run(["sh", "-ec", script], cwd=tmp_path, env=environment, check=True)
    assert (tmp_path / "snapshot.db").read_text() == "database"
    assert sealed.read_text((tmp_path / "secrets.tar").read_bytes(), "ca.key") == KEY


def test_the_manual_fetches_no_snapshot_through_memory() -> None:
    assert not [page for page in ROOT.glob("docs/*.md") if "-b -m fetch" in page.read_text()]

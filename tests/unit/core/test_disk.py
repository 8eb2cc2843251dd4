# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Emptying and removing directories, including links and mount points."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError


def test_empty_keeps_the_directory_and_link_targets(tmp_path: Path) -> None:
    kept = tmp_path / "kept"
    kept.mkdir()
    (kept / "file").write_text("")
    (tmp_path / "data" / "folder").mkdir(parents=True)
    (tmp_path / "data" / "folder" / "file").write_text("")
    (tmp_path / "data" / "link").symlink_to(kept)
    disk = Disk(str(tmp_path))
    disk.empty("/data")
    disk.empty("/nothing")
    assert list((tmp_path / "data").iterdir()) == []
    assert (kept / "file").exists()


def test_clear_removes_a_directory_but_not_a_link_target(tmp_path: Path) -> None:
    for name in ("kept", "member/wal"):
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "file").write_text("")
    (tmp_path / "link").symlink_to(tmp_path / "kept")
    for name in ("/member", "/link", "/kept/file", "/nothing"):
        Disk(str(tmp_path)).clear(name)
    assert [path.name for path in tmp_path.rglob("*")] == ["kept"]


def test_unreadable_directory_is_not_treated_as_empty(tmp_path: Path) -> None:
    (tmp_path / "data").write_text("")
    with pytest.raises(QuorumError, match=r"E2117 .*/data cannot be emptied: Not a directory"):
        Disk(str(tmp_path)).empty("/data")


def test_only_a_mount_inside_the_removed_entries_blocks_removal(tmp_path: Path) -> None:
    for name in ("proc/self", "data/copy-1/disk", "data/member/wal"):
        (tmp_path / name).mkdir(parents=True)
    mounts = tmp_path / "proc/self/mounts"
    mounts.write_text("a /data/copy-1/disk ext4 rw 0 0\nb /data/member/wal ext4 rw 0 0\n")
    with pytest.raises(QuorumError, match=r"E2117 .* /data/copy-1/disk "):
        Disk(str(tmp_path)).empty("/data", "copy-")
    mounts.write_text("b /data/member/wal ext4 rw 0 0\n")
    Disk(str(tmp_path)).empty("/data", "copy-")
    assert [path.name for path in (tmp_path / "data").iterdir()] == ["member"]

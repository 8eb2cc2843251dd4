# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A directory is empty afterwards, or it is said why it is not."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError


def test_a_directory_is_emptied_and_stays_and_what_links_lead_to_stays_too(tmp_path: Path) -> None:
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


def test_a_folder_goes_with_what_it_holds_and_a_link_without_what_it_leads_to(tmp_path: Path) -> None:
    for name in ("kept", "member/wal"):
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "file").write_text("")
    (tmp_path / "link").symlink_to(tmp_path / "kept")
    for name in ("/member", "/link", "/kept/file", "/nothing"):
        Disk(str(tmp_path)).clear(name)
    assert [path.name for path in tmp_path.rglob("*")] == ["kept"]


def test_what_cannot_be_listed_does_not_count_as_empty(tmp_path: Path) -> None:
    (tmp_path / "data").write_text("")
    with pytest.raises(QuorumError, match=r"E2117 .*/data cannot be emptied: Not a directory"):
        Disk(str(tmp_path)).empty("/data")


def test_only_a_mount_in_what_is_to_go_is_in_the_way(tmp_path: Path) -> None:
    for name in ("proc/self", "data/copy-1/disk", "data/member/wal"):
        (tmp_path / name).mkdir(parents=True)
    mounts = tmp_path / "proc/self/mounts"
    mounts.write_text("a /data/copy-1/disk ext4 rw 0 0\nb /data/member/wal ext4 rw 0 0\n")
    with pytest.raises(QuorumError, match="E2117 /data/copy-1/disk "):
        Disk(str(tmp_path)).empty("/data", "copy-")
    mounts.write_text("b /data/member/wal ext4 rw 0 0\n")
    Disk(str(tmp_path)).empty("/data", "copy-")
    assert [path.name for path in (tmp_path / "data").iterdir()] == ["member"]

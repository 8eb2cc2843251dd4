# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The disk image of a virtual machine. It needs sfdisk, mke2fs and qemu-img."""

from __future__ import annotations

import subprocess
from pathlib import Path

from lab.vm.disk import Layout


def test_disk_has_a_root_and_swap(tmp_path: Path) -> None:
    root, scratch = tmp_path / "root", tmp_path / "scratch"
    root.mkdir()
    scratch.mkdir()
    (root / "hello").write_text("there", encoding="utf-8")
    Layout(size_mib=64, swap_mib=8).make(root, scratch, tmp_path / "disk.img")
    raw = tmp_path / "disk.raw"
    subprocess.run(["qemu-img", "convert", "-O", "raw", str(tmp_path / "disk.img"), str(raw)], check=True)
    content = raw.read_bytes()
    mib = 1024 * 1024
    assert content[mib + 1080 : mib + 1082] == b"\x53\xef"  # the magic of ext2 to 4 in the superblock
    assert content[55 * mib + 4086 : 55 * mib + 4096] == b"SWAPSPACE2"
    assert b"there" in content

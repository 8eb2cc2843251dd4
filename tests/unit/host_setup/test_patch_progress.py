# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a host remembers across a reboot and between runs."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import patch_progress


def boot(root: Path, boot_id: str) -> Disk:
    path = root / patch_progress.BOOT_ID.lstrip("/")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"{boot_id}\n")
    return Disk(str(root))


def test_a_reboot_is_remembered_until_the_run_ends(tmp_path: Path) -> None:
    disk = boot(tmp_path, "first")
    patch_progress.save(disk, patch_progress.Progress("first", []))
    assert not patch_progress.was_rebooted(disk)
    patch_progress.complete(boot(tmp_path, "second"))
    assert (patch_progress.load(disk), patch_progress.was_rebooted(disk)) == (None, True)
    patch_progress.end_run(disk)
    assert not patch_progress.was_rebooted(disk)


def test_a_corrupt_record_is_reported(tmp_path: Path) -> None:
    disk = boot(tmp_path, "first")
    patch_progress.save(disk, patch_progress.Progress("first", []))
    Path(disk.path(paths.PATCH_PROGRESS)).write_text("[]")
    with pytest.raises(QuorumError, match="E2807"):
        patch_progress.load(disk)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test sealed_files: encrypting files for a backup."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.modules import sealed_files
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import KEY, PASSPHRASE, make_keys_quickly


def test_archive_contains_the_existing_paths(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    make_keys_quickly(monkeypatch)
    runner = SubprocessRunner()
    key, other = tmp_path / "ca.key", str(tmp_path / "ca.crt")
    key.write_text(KEY)
    result = sealed_files.run([str(key), other], PASSPHRASE, runner)
    assert (result["changed"], result["paths"]) == (False, [str(key)])
    assert sealed.names(sealed.unseal(runner, str(result["sealed"]), PASSPHRASE)) == [str(key).lstrip("/")]

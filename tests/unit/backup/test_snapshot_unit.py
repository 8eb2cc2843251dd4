# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The snapshot service gets the directory that the inventory names."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import snapshot_timer
from ansible_collections.quorum.kubernetes.tests.unit.fakes.unit_files import words


@pytest.mark.parametrize("directory", ["/srv/my backups", "/srv/100%n", '/srv/"a" b', "/srv/a\\\\b", "/srv/${x}$$"])
def test_the_directory_is_one_word(directory: str) -> None:
    unit = snapshot_timer.desired(snapshot_timer.Options("daily", "prod", directory, 3, "3.6.5", False)).service
    assert words(unit, "RequiresMountsFor") == words(unit, "ReadWritePaths") == [directory]
    assert f"--directory={directory}" in words(unit, "ExecStart")

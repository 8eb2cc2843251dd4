# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selecting a backup in a repository."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.remote_backups import Entry, select
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError

AVAILABLE = [Entry(1, "ab12", "backup", "cp1", "/a"), Entry(2, "ab34", "scheduled", "cp2", "/b")]


def test_selection_by_id_or_age() -> None:
    assert [select(AVAILABLE, "ab1"), select(AVAILABLE, "latest")] == AVAILABLE


@pytest.mark.parametrize("wanted", ["ab", "12"])
def test_ambiguous_or_unknown_id_is_refused(wanted: str) -> None:
    with pytest.raises(QuorumError, match="E2370"):
        select(AVAILABLE, wanted)

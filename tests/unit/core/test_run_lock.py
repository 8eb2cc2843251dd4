# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only one run can hold the lock."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import run_lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError


def test_only_one_of_two_concurrent_runs_takes_the_lock(tmp_path: Path) -> None:
    first, second = run_lock.LockFile(str(tmp_path)), run_lock.LockFile(str(tmp_path))
    free = first.held()
    first.take(run_lock.Lock("r1", "a", 0, 9), free)
    with pytest.raises(QuorumError, match="E2251"):
        second.take(run_lock.Lock("r2", "b", 0, 9), free)


def test_corrupt_lock_file_is_ignored(tmp_path: Path) -> None:
    (tmp_path / "lock.json").write_text("{")
    assert run_lock.LockFile(str(tmp_path)).held() is None


@pytest.mark.parametrize("is_writable", [True, False])
def test_a_revocation_survives_a_reboot_if_the_disk_is_writable(tmp_path: Path, is_writable: bool) -> None:
    if not is_writable:
        (tmp_path / "lib").touch()
    before, after = (run_lock.LockFile(str(tmp_path / boot), str(tmp_path / "lib/revoked")) for boot in "ab")
    suspended, other = run_lock.Lock("r1", "a", 0, 9, renewed=1), run_lock.Lock("r2", "b", 10, 19, renewed=10)
    before.take(suspended, None)
    before.take(other, suspended)
    assert before.is_revoked(suspended)
    assert (after.is_revoked(suspended), after.is_revoked(other)) == (is_writable, False)

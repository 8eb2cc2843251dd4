# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Waiting for the locks of apt and dpkg, and reporting their holders."""

from __future__ import annotations

import fcntl
import multiprocessing
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_locks


def test_all_apt_and_dpkg_locks_are_checked() -> None:
    names = {
        "/var/lib/dpkg/lock-frontend",
        "/var/lib/dpkg/lock",
        "/var/lib/apt/lists/lock",
        "/var/cache/apt/archives/lock",
    }
    assert set(apt_locks.LOCKS) == names


def _hold_lock(path: str, locked: multiprocessing.synchronize.Event, done: multiprocessing.synchronize.Event) -> None:
    with open(path, "w") as stream:
        fcntl.lockf(stream, fcntl.LOCK_EX)
        locked.set()
        done.wait(20)


@contextmanager
def held(path: str) -> Iterator[int | None]:
    """Hold the lock in another process, and provide its PID."""
    context = multiprocessing.get_context("fork")
    locked, done = context.Event(), context.Event()
    process = context.Process(target=_hold_lock, args=(path, locked, done))
    process.start()
    try:
        assert locked.wait(20)
        yield process.pid
    finally:
        done.set()
        process.join()


def test_the_holder_of_a_lock_is_named(tmp_path: Path) -> None:
    path = str(tmp_path / "lock")
    assert apt_locks.lock_holder(path) == ""
    with held(path) as pid:
        assert apt_locks.lock_holder(path).endswith(f"(pid {pid})")
    assert apt_locks.lock_holder(path) == ""


def test_lock_timeout_is_an_error(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = str(tmp_path / "lock")
    monkeypatch.setattr(apt_locks, "LOCKS", (str(tmp_path / "free"), path))
    with (
        held(path) as pid,
        pytest.raises(QuorumError, match=rf"E2415 timed out after 0 s: \S+ \(pid {pid}\) holds the lock {path}\. Fix"),
    ):
        apt_locks.wait_for_locks(0)
    apt_locks.wait_for_locks(0)

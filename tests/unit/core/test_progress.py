# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Progress reports and summaries of long lists."""

from __future__ import annotations

import fcntl
import itertools
import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import long_command, progress
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

LINES = [f"pod-{number}" for number in range(500)]


def test_only_a_long_list_gets_a_file(tmp_path: Path) -> None:
    file = tmp_path / "pods.txt"
    assert progress.summarize(LINES[:11], "pods", directory=str(tmp_path)) == LINES[:11]
    assert not file.exists()
    *shown, rest = progress.summarize(LINES, "pods", directory=str(tmp_path))
    assert shown == LINES[:10]
    assert rest.startswith(f"and 490 more (full list: {file}")
    assert (file.read_text().split(), file.stat().st_mode & 0o777) == (LINES, 0o600)


def test_a_symlink_is_neither_followed_nor_an_error(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "pods.txt").symlink_to(tmp_path / "other")
    monkeypatch.setenv(progress.VARIABLE, str(tmp_path / "pods.txt"))
    progress.report("text")
    assert progress.summarize(LINES, "pods", directory=str(tmp_path))[-1] == "and 490 more"
    assert not (tmp_path / "other").exists()


def test_waiting_for_an_earlier_run_counts_as_progress(tmp_path, monkeypatch):
    monkeypatch.setenv(progress.VARIABLE, f"{tmp_path}/progress")
    earlier = os.open(tmp_path, os.O_RDONLY)
    fcntl.flock(earlier, fcntl.LOCK_EX)
    command = long_command.LongCommand(FakeRunner(), str(tmp_path), itertools.count().__next__, lambda _seconds: None)
    with pytest.raises(QuorumError), command.sequence(5):
        pass
    os.close(earlier)
    assert (tmp_path / "progress.heartbeat").read_text().startswith("heartbeat ")

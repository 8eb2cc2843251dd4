# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes on a busy machine."""

from __future__ import annotations

import subprocess

import pytest

from lab import nodes


def test_a_node_whose_processes_exit_slowly_is_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    answers = [125, 125, 0]
    monkeypatch.setattr(nodes, "states", lambda _cluster: {"quorum-demo-cp1": "running"})
    monkeypatch.setattr(
        nodes, "try_podman", lambda *arguments: subprocess.CompletedProcess(arguments, answers.pop(0), "", "")
    )
    nodes.remove("demo", [])
    assert not answers

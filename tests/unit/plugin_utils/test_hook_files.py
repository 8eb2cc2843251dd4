# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which files can be hooks."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils import hook_files


@pytest.mark.parametrize(
    ("text", "usable"),
    [("- ping:", True), ("", True), (None, False), ("- [", False), ("a: b", False), ("- hosts: all", False)],
)
def test_only_task_lists_are_usable(tmp_path: Path, text: str | None, usable: bool) -> None:
    path = tmp_path / "hook.yml"
    if text is not None:
        path.write_text(text)
    assert (hook_files.unusable([{"kube_hooks": {"after_join": str(path)}}], DataLoader()) == {}) == usable

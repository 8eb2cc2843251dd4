# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Concurrent runs share the directory for secrets."""

import os

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import temporary


def test_another_run_may_remove_its_directory_during_the_search_for_leftovers(tmp_path, monkeypatch):
    other = tmp_path / f"{temporary.PREFIX}other"
    other.mkdir()
    entries = list(os.scandir(tmp_path))
    other.rmdir()
    monkeypatch.setattr(temporary, "TMPFS_DIRECTORY", str(tmp_path))
    with monkeypatch.context() as patch:
        patch.setattr(os, "scandir", lambda _path: entries)
        directory = temporary.private_directory()
    with directory as path:
        assert os.path.dirname(path) == str(tmp_path)

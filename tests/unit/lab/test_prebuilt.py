# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A prebuilt release is used only if it has the pinned checksum."""

import pytest

from lab import cache, prebuilt
from lab.errors import LabError


def test_another_download_is_refused_and_not_cached(tmp_path, monkeypatch):
    (tmp_path / "package").write_text("other")
    monkeypatch.setattr(cache, "LOCKS", tmp_path)
    for name, value in {
        "URL": (tmp_path / "package").as_uri(),
        "BINARIES": tmp_path,
        "architecture": lambda: "amd64",
    }.items():
        monkeypatch.setattr(prebuilt, name, value)
    for _attempt in range(2):
        with pytest.raises(LabError, match="has the checksum"):
            prebuilt.programs("1.31.4")

"""Pages, the sample inventory and the Vagrantfile name the versions that the collection and its tests use."""

from __future__ import annotations

from pathlib import Path

import pytest

from lab import sources
from tools import todays_versions

FILES = todays_versions.files()


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.name)
def test_the_file_names_todays_versions(path: Path) -> None:
    assert path.read_text(encoding="utf-8") == FILES[path], "run: make docs"


def test_a_missing_location_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(todays_versions, "places", lambda: {"README.md": {"no such place": "1.2.3"}})
    with pytest.raises(ValueError, match=r"README\.md has nothing like no such place"):
        todays_versions.files()


def test_a_release_known_only_from_its_candidate_is_marked(monkeypatch: pytest.MonkeyPatch) -> None:
    before, now = (version.rpartition(".")[0] for version in (sources.KUBERNETES_BEFORE, sources.DEFAULT_KUBERNETES))
    read = {"1.9": "1.9.4", before: f"{before}.1", now: f"{now}.1", "1.99": "1.99.0-rc.1"}
    monkeypatch.setattr(todays_versions, "READ", read)
    assert todays_versions.not_run() == "1.9, 1.99 (known from 1.99.0-rc.1), other patches"

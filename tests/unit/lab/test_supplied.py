"""Files that the lab cannot build come from the user or from upstream; without them a scenario is skipped."""

from __future__ import annotations

import functools
import hashlib
import http.server
import pkgutil
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import cache, supplied
from lab.errors import LabError
from tools import gates, results
from tools.gate_list import SUPPLIED, Gate


@pytest.fixture
def upstream(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Serve tool.tgz on loopback, with an empty cache."""
    monkeypatch.delenv(supplied.VARIABLE, raising=False)
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    monkeypatch.setattr(supplied, "DOWNLOADS", tmp_path / "cache")
    monkeypatch.setattr(cache, "LOCKS", tmp_path / "locks")
    (tmp_path / "tool.tgz").write_text("official")
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(tmp_path))
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_a_download_is_cached(upstream: str, tmp_path: Path) -> None:
    checksum = supplied.sha256(tmp_path / "tool.tgz")
    supplied.artefact(f"{upstream}/tool.tgz", checksum)
    (tmp_path / "tool.tgz").unlink()
    assert supplied.artefact(f"{upstream}/tool.tgz", checksum).read_text() == "official"


def test_the_users_file_comes_first(upstream: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(supplied.VARIABLE, str(tmp_path / "own"))
    with pytest.raises(LabError, match="not a directory"):
        supplied.artefact(f"{upstream}/tool.tgz")
    cache.write_file(tmp_path / "own/tool.tgz", "own build")
    assert supplied.artefact(f"{upstream}/tool.tgz", "0" * 64).read_text() == "own build"


@pytest.mark.parametrize(
    ("name", "checksum", "status", "counts"),
    [
        ("tool.tgz", hashlib.sha256(b"official").hexdigest(), 0, "1 passed, 0 failed"),
        ("tool.tgz", "", 0, "0 passed, 0 failed, 1 skipped"),
        ("absent.tgz", "0" * 64, 0, "0 passed, 0 failed, 1 skipped"),
        ("tool.tgz", "0" * 64, 1, "0 passed, 1 failed"),
    ],
)
def test_a_missing_file_skips_the_gate_and_a_wrong_one_fails_it(
    request: pytest.FixtureRequest, name: str, checksum: str, status: int, counts: str
) -> None:
    url, patch, output, logs = map(request.getfixturevalue, ("upstream", "monkeypatch", "capsys", "tmp_path"))
    patch.setattr(supplied, "example", lambda: supplied.artefact(f"{url}/{name}", checksum), raising=False)
    patch.setattr(gates, "LOGS", logs)
    patch.setattr(results, "FILE", logs / "results.json")
    patch.setattr(gates, "print_versions", lambda: None)
    patch.setattr(gates, "GATES", (Gate("a", "b", "c", (sys.executable, "-V"), 1, supplier="lab.supplied:example"),))
    assert gates.main(["a"]) == status
    assert output.readouterr().out.splitlines()[-1] == f"Stages: {counts}"


def test_every_supplier_exists() -> None:
    assert all(callable(pkgutil.resolve_name(name)) for name in SUPPLIED.values())

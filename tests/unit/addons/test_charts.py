# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Charts and helm are verified before use."""

from __future__ import annotations

import hashlib
import os
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import charts
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.charts import Archive
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download


@pytest.fixture
def archive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Archive:
    """An archive with a program called other."""
    monkeypatch.setattr(download, "PAUSES", ())
    program, path = tmp_path / "other", tmp_path / "net-1.0.0.tgz"
    program.write_text("#!/bin/sh\n", encoding="utf-8")
    with tarfile.open(path, "w:gz") as packed:
        packed.add(program, "linux-amd64/other")
    return Archive(path.as_uri(), f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}")


def test_an_archive_is_cached_by_digest_and_a_binary_is_executable(archive: Archive, tmp_path: Path) -> None:
    places = [str(tmp_path / "store")]
    path, program = charts.obtain(archive, places), charts.obtain(archive._replace(program="other"), places)
    assert os.path.basename(path) == f"{archive.checksum[7:23]}-net-1.0.0.tgz"
    assert os.access(program, os.X_OK)
    assert sorted(os.listdir(places[0])) == sorted(map(os.path.basename, (path, program)))


@pytest.mark.parametrize(
    ("wrong", "error"),
    [
        ({"checksum": "sha256:" + "0" * 64}, r"E2752 .*net-1.0.0.tgz has the digest"),
        ({"checksum": "abc"}, "E2750 the checksum 'abc' for"),
        ({"checksum": ""}, r"E2750 .*net-1\.0\.0\.tgz"),
        ({"url": "file:///nonexistent/a.tgz"}, r"E2751 file:///nonexistent/a\.tgz cannot be downloaded"),
        ({"program": "helm"}, "E2753 .*helm"),
    ],
    ids=["another digest", "no digest", "unknown chart", "no archive", "no program"],
)
def test_an_unexpected_download_leaves_no_files(
    archive: Archive, wrong: dict[str, str], error: str, tmp_path: Path
) -> None:
    with pytest.raises(QuorumError, match=error):
        charts.obtain(archive._replace(**wrong), [str(tmp_path / "store")])
    assert not os.path.exists(tmp_path / "store") or os.listdir(tmp_path / "store") == []


def test_a_known_release_needs_no_checksum_wherever_it_comes_from() -> None:
    address = "http://mirror.example.com/charts/cilium-1.20.5.tgz"
    assert charts.digest(Archive(address, "")) == charts.KNOWN_DIGESTS["cilium-1.20.5.tgz"]
    with pytest.raises(QuorumError, match="E2750"):
        charts.digest(Archive("http://mirror.example.com/v3.32.2/manifests/calico-vxlan.yaml", ""))

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Installing, upgrading and removing helm."""

from __future__ import annotations

import hashlib
import os
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import tools
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.charts import Archive
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import TOOLS
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


def released(folder: Path, text: str) -> Archive:
    """Return a helm release whose binary has this content."""
    program, archive = folder / "helm", folder / f"{text}.tar.gz"
    program.write_text(text, encoding="utf-8")
    with tarfile.open(archive, "w:gz") as tar:
        tar.add(program, "linux-amd64/helm")
    return Archive(archive.as_uri(), f"sha256:{hashlib.sha256(archive.read_bytes()).hexdigest()}", "helm")


@pytest.fixture
def host(tmp_path: Path) -> Host:
    """A host with the directory for symlinks."""
    root = tmp_path / "host"
    root.joinpath("usr/local/bin").mkdir(parents=True)
    return Host(root)


def test_helm_is_executable_by_all_after_an_installation_and_an_update(tmp_path: Path, host: Host) -> None:
    for text in ("old", "new"):
        release = released(tmp_path, text)
        before = host.files()
        assert tools.install(host.disk, {"helm": release}, True)
        assert host.files() == before
        assert tools.install(host.disk, {"helm": release}, False)
        assert tools.install(host.disk, {"helm": release}, False) == []
        (program,) = host.disk.names(TOOLS)
        assert os.readlink(host.disk.path(tools.LINKS["helm"])) == f"{TOOLS}/{program}"
        path = Path(host.disk.path(f"{TOOLS}/{program}"))
        assert (path.read_text(encoding="utf-8"), path.stat().st_mode & 0o777) == (text, 0o755)
        assert path.parent.stat().st_mode & 0o777 == 0o755
    assert host.disk.read(f"{tools.COMPLETIONS}/kubectl") == "source <(kubectl completion bash)\n"


def test_nothing_is_left_after_a_removal(tmp_path: Path, host: Host) -> None:
    tools.install(host.disk, {"helm": released(tmp_path, "helm")}, False)
    there = tools.remove(host.disk, True)
    assert len(there) == 4 and host.disk.exists(TOOLS)
    assert tools.remove(host.disk, False) == there
    assert tools.remove(host.disk, False) == []
    assert not host.files() and not host.disk.exists(tools.LINKS["helm"]) and not host.disk.exists(TOOLS)

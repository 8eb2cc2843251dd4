# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The real apt and dpkg, in a private root, replace the distribution's containerd with containerd.io."""

from __future__ import annotations

import hashlib
import shutil
import subprocess
from pathlib import Path
from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import containerd
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import Version
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_locks, apt_sources
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_manager import Apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import (
    Package,
    conflicts,
)

pytestmark = pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")

COMMON = "Version: 2.4.3-1\nArchitecture: all\nMaintainer: nobody\nDescription: none\n"
DOCKERS = f"Package: containerd.io\n{COMMON}Conflicts: containerd, runc\nProvides: containerd, runc\n"


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A root directory without packages, whose only repository has containerd.io."""
    for name in ("etc/apt/apt.conf.d", "var/lib/dpkg/updates", "var/cache/apt/archives/partial", "repository"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "repository/a.deb").write_text("a")  # apt verifies only the size and checksum of a download
    checksum = hashlib.sha256(b"a").hexdigest()
    (tmp_path / "repository/Packages").write_text(f"{DOCKERS}Filename: a.deb\nSize: 1\nSHA256: {checksum}\n")
    (tmp_path / "etc/apt/sources.list").write_text(f"deb [trusted=yes] copy:{tmp_path}/repository ./\n")
    (tmp_path / "apt.conf").write_text(f'Dir "{tmp_path}"; Dir::State::status "{tmp_path}/var/lib/dpkg/status";\n')
    (tmp_path / ".dpkg.cfg").write_text("force-not-root\nlog /dev/null\n")
    private = {"APT_CONFIG": "apt.conf", "DPKG_ROOT": "", "DPKG_ADMINDIR": "var/lib/dpkg", "HOME": ""}
    for name, path in private.items():
        monkeypatch.setenv(name, str(tmp_path / path))
    monkeypatch.setattr(apt_locks, "LOCKS", ())
    monkeypatch.setattr(apt_sources, "files", lambda _disk: [])
    return tmp_path


@pytest.mark.parametrize("suffix", ["", "-stable"])
@pytest.mark.parametrize("held", ["", "containerd", "runc", "containerd runc"])
def test_containerd_io_is_downloaded_beside_held_packages(root: Path, held: str, suffix: str) -> None:
    status = "".join(
        f"Package: {name}{suffix}\nStatus: {'hold' if name in held else 'install'} ok installed\n{COMMON}"
        + f"Provides: {name}\n" * bool(suffix)
        + f"Depends: runc{suffix}\n" * (name == "containerd")
        + "\n"
        for name in ("containerd", "runc")
    )
    (root / "var/lib/dpkg/status").write_text(status)
    assert subprocess.check_output(["dpkg", "--get-selections"]).count(b"\n") == 2, "the root is not private"
    manager = Apt(SubprocessRunner(), False, 0, 0)

    manager.reconcile([], [], [], [Package("containerd.io", "2.4.*")])
    assert list(root.glob("var/cache/apt/archives/containerd.io_*.deb"))
    assert (root / "var/lib/dpkg/status").read_text() == status
    assert conflicts(manager, "containerd.io") == [f"containerd{suffix}", f"runc{suffix}"]
    containerd.uninstall(manager, conflicts(manager, "containerd.io"), dry_run=True)


@pytest.mark.parametrize(("target", "is_advised"), [("2.2.*", True), ("2.4.*", False)])
def test_a_route_through_a_line_that_docker_lacks_advises_another_target(monkeypatch, target, is_advised):
    swap = Mock(_pattern=target, _version=lambda: Version(1, 7, 28))
    monkeypatch.setattr(containerd, "conflicts", lambda *_args: [])
    monkeypatch.setattr(containerd, "uninstall", Mock())
    monkeypatch.setattr(containerd, "install", Mock(side_effect=QuorumError("E2416", "no such version", "check it")))
    with pytest.raises(QuorumError, match="E2416") as raised:
        containerd.Swap.prepare(swap)
    assert ("set kube_containerd_version to 2.4.*" in raised.value.fix) == is_advised

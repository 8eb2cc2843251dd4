# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_release: checksums, idempotence and unsupported upgrades."""

from __future__ import annotations

import hashlib
import io
import os
import pwd
import tarfile
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_directory, release
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import disk_facts
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_release
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner

from tools.collection_link import ROOT

MANAGED_UNIT = (ROOT / "roles/etcd/templates/etcd.service.j2").read_text()
SCRIPT = "#!/bin/sh\necho '{} version: {}'\n"


def make_archive(path: Path, version: str, programs: tuple[str, ...] = release.PROGRAMS) -> str:
    """A release archive of scripts that print this version; returns its digest."""
    with tarfile.open(path, "w:gz") as archive:
        for name in (*programs, "README.md"):
            content = SCRIPT.format(name, version).encode()
            entry = tarfile.TarInfo(f"etcd-v{version}-linux-amd64/{name}")
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return "sha256:" + hashlib.sha256(path.read_bytes()).hexdigest()


@pytest.fixture
def units(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[Path]:
    """The paths of the etcd unit, in systemd's order of precedence."""
    found = [tmp_path / name for name in ("administrators.service", "packages.service")]
    monkeypatch.setattr(disk_facts, "ETCD_UNITS", tuple(map(str, found)))
    return found


@pytest.fixture
def params(tmp_path: Path, units: list[Path]) -> dict[str, Any]:
    checksum = make_archive(tmp_path / "etcd-3.7.1.tar.gz", "3.7.1")
    return {
        "version": "3.7.1",
        "url": f"file://{tmp_path}/etcd-{{version}}.tar.gz",
        "checksum": checksum,
        "programs": list(release.PROGRAMS),
        "directory": str(tmp_path / "bin"),
        "data_directory": "",
    }


def versioned() -> FakeRunner:
    """Binaries that are already installed in the desired version."""
    output = Result(0, "etcd Version: 3.7.1\n")
    return FakeRunner().on("version", output).on("--version", output)


def apply(params: dict[str, Any], check_mode: bool = False) -> dict[str, Any]:
    return etcd_release.run(FakeModule(params, check_mode), SubprocessRunner())


def test_check_mode_and_idempotence(params: dict[str, Any]) -> None:
    predicted = apply(params, check_mode=True)
    assert predicted["changed"]
    assert not os.path.exists(params["directory"])
    done = apply(params)
    assert done["changes"] == predicted["changes"]
    assert done["installed"] == dict.fromkeys(release.PROGRAMS, "")
    assert sorted(os.listdir(params["directory"])) == sorted(release.PROGRAMS)
    assert os.stat(os.path.join(params["directory"], "etcd")).st_mode & 0o777 == 0o755
    for check_mode in (True, False):
        again = apply(params, check_mode)
        assert (again["changed"], again["installed"]["etcdutl"]) == (False, "3.7.1")


def test_mixed_binary_versions_are_replaced(params: dict[str, Any]) -> None:
    apply(params)
    Path(params["directory"], "etcdctl").write_text(SCRIPT.format("etcdctl", "3.6.14"))
    assert apply(params)["changed"]
    assert apply(params)["installed"]["etcdctl"] == "3.7.1"


def test_only_requested_binaries_are_installed(params: dict[str, Any]) -> None:
    apply({**params, "programs": ["etcdutl"]})
    assert os.listdir(params["directory"]) == ["etcdutl"]


def test_checksum_mismatch_leaves_no_files(params: dict[str, Any]) -> None:
    with pytest.raises(QuorumError, match=r"E2315 .*is expected"):
        apply({**params, "checksum": "sha256:" + "0" * 64})
    assert os.listdir(params["directory"]) == []


def test_missing_archive_is_reported(params: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(download, "PAUSES", ())
    with pytest.raises(QuorumError, match=r"E2314 file:.*etcd-3.7.2.tar.gz cannot be downloaded"):
        apply({**params, "version": "3.7.2"})


def test_archive_without_a_binary_replaces_nothing(params: dict[str, Any], tmp_path: Path) -> None:
    checksum = make_archive(tmp_path / "etcd-3.7.1.tar.gz", "3.7.1", ("etcd",))
    with pytest.raises(QuorumError, match=r"E2313 .* etcdctl, etcdutl"):
        apply({**params, "checksum": checksum})
    assert os.listdir(params["directory"]) == []


@pytest.mark.parametrize(
    ("installed", "problem"),
    [
        ("3.6.8", "first upgrade to 3.6.11 or later"),
        ("3.5.33", "upgrade one minor version at a time"),
        ("3.8.0", "etcd cannot be downgraded"),
    ],
)
def test_unsupported_version_change_is_refused(params: dict[str, Any], installed: str, problem: str) -> None:
    os.makedirs(params["directory"])
    program = Path(params["directory"], "etcd")
    program.write_text(SCRIPT.format("etcd", installed))
    program.chmod(0o755)
    with pytest.raises(QuorumError, match=f"E2312 etcd cannot be upgraded from {installed} to 3.7.1: {problem}"):
        apply(params)


def test_data_directory_is_private_to_the_etcd_user(params: dict[str, Any], tmp_path: Path) -> None:
    current_user = pwd.getpwuid(os.getuid())
    data = tmp_path / "data"
    data.mkdir(mode=0o755)
    runner = versioned()
    options = {**params, "data_directory": str(data)}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(etcd_release, "USER", current_user.pw_name)
        patch.setattr(data_directory, "is_system_directory", lambda _path: False)  # as temporary directories are
        first = etcd_release.run(FakeModule(options, False), runner)
        assert (data.stat().st_mode & 0o777, data.stat().st_uid) == (0o700, current_user.pw_uid)
        (data / "member/wal").mkdir(parents=True)
        assert not etcd_release.run(FakeModule(options, False), runner)["has_data"], "an empty folder is no data"
        (data / "member/wal/0.wal").touch()
        second = etcd_release.run(FakeModule(options, False), runner)
    assert (first["changed"], first["has_data"]) == (True, False)
    assert (second["changed"], second["has_data"]) == (False, True)


def test_new_parent_directories_are_traversable_on_a_hardened_host(params: dict[str, Any], tmp_path: Path) -> None:
    options = {**params, "directory": str(tmp_path / "opt/bin"), "data_directory": str(tmp_path / "disk/data/etcd")}
    umask = os.umask(0o077)
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(etcd_release, "USER", pwd.getpwuid(os.getuid()).pw_name)
            patch.setattr(data_directory, "is_system_directory", lambda _path: False)
            apply(options)
    finally:
        os.umask(umask)
    modes = {name: (tmp_path / name).stat().st_mode & 0o777 for name in ("opt", "opt/bin", "disk", "disk/data")}
    assert set(modes.values()) == {0o755}
    assert (tmp_path / "disk/data/etcd").stat().st_mode & 0o777 == 0o700


def test_directory_with_unrelated_files_is_refused_before_any_change(params: dict[str, Any], tmp_path: Path) -> None:
    shared = tmp_path / "shared"
    (shared / "lost+found").mkdir(parents=True)
    before = shared.stat()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(data_directory, "is_system_directory", lambda _path: False)
        (shared / "photos").touch()
        with pytest.raises(QuorumError, match=r"E2317 .*/shared .*: photos"):
            apply({**params, "data_directory": str(shared)})
        (shared / "photos").unlink()
        assert apply({**params, "data_directory": str(shared)}, check_mode=True)["changed"]
    assert not os.path.exists(params["directory"])
    assert (shared.stat().st_uid, shared.stat().st_mode) == (before.st_uid, before.st_mode)


@pytest.mark.parametrize(
    ("admin_unit", "package_unit", "unmanaged"),
    [
        ("", "", False),
        (MANAGED_UNIT, "", False),
        (MANAGED_UNIT, "ExecStart=/usr/bin/etcd $DAEMON_ARGS\n", False),
        ("", "ExecStart=/usr/bin/etcd $DAEMON_ARGS\n", True),
        ("ExecStart=/usr/local/bin/etcd --name patroni\n", "", True),
        ("EnvironmentFile=/etc/default/etcd\nExecStart=/usr/local/bin/etcd\n", MANAGED_UNIT, True),
    ],
)
def test_unmanaged_etcd_is_refused_before_its_binary_is_replaced(
    admin_unit: str, package_unit: str, unmanaged: bool, params: dict[str, Any], units: list[Path], tmp_path: Path
) -> None:
    for unit, text in zip(units, (admin_unit, package_unit)):
        unit.write_text(text)
    options = {**params, "data_directory": str(tmp_path / "data")}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(data_directory, "is_system_directory", lambda _path: False)
        if not unmanaged:
            assert apply(options, check_mode=True)["changed"]
            return
        with pytest.raises(QuorumError, match=r"E2420 .*s\.service, "):
            apply(options)
    assert not os.path.exists(params["directory"])
    assert apply(params)["changed"], "its tools are wanted beside any etcd"


def test_missing_user_is_created(params: dict[str, Any], tmp_path: Path) -> None:
    runner = versioned()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(etcd_release, "USER", "nobody-has-this-name")
        patch.setattr(data_directory, "is_system_directory", lambda _path: False)
        result = etcd_release.run(FakeModule({**params, "data_directory": str(tmp_path / "data")}, True), runner)
    assert result["changes"][0] == "create the user nobody-has-this-name"
    assert not (tmp_path / "data").exists()

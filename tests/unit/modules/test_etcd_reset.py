# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_reset: removing only what the etcd role installed."""

from __future__ import annotations

import fcntl
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.options import LOCAL_ENDPOINT
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_reset
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner


class LocalEtcd(FakeEtcd):
    """The first member runs on this host."""

    def call(self, endpoint: str, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        return super().call(self.endpoints[0] if endpoint == LOCAL_ENDPOINT else endpoint, path, body)


@pytest.fixture
def params(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    for path in ("units/etcd.service", "etc/pki/ca.key", "bin/etcd", "bin/etcdutl", "bin/other", "data/member/wal/0"):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text("")
    (tmp_path / "units/etcd.service").write_text(f"EnvironmentFile={tmp_path}/etc/etcd.env\n")
    monkeypatch.setattr(etcd_reset, "UNIT_DIRECTORY", str(tmp_path / "units"))
    folders = {"data_directory": "data", "configuration": "etc", "bin_directory": "bin"}
    return {
        "leave_cluster": False,
        "quorum_lost": False,
        "service": "etcd",
        **{name: str(tmp_path / folder) for name, folder in folders.items()},
    }


def apply(
    params: dict[str, Any], runner: FakeRunner, check_mode: bool = False, etcd: FakeEtcd | None = None
) -> list[str]:
    gateway = etcd or LocalEtcd("etcd1", "etcd2", "etcd3")
    removed: list[str] = etcd_reset.run(FakeModule(params, check_mode), runner, gateway)["removed"]
    return removed


def test_check_mode_and_idempotence(params: dict[str, Any], tmp_path: Path) -> None:
    runner = FakeRunner().on("systemctl")
    predicted = apply(params, runner, check_mode=True)
    assert runner.lines() == []
    assert (tmp_path / "data/member/wal/0").exists()
    assert apply(params, runner) == predicted
    assert predicted[0] == "the service etcd"
    assert runner.lines() == ["systemctl disable --now etcd", "systemctl daemon-reload"]
    assert sorted(path.name for path in tmp_path.iterdir()) == ["bin", "units"]
    assert os.listdir(tmp_path / "bin") == ["other"]
    assert apply(params, runner) == []


def test_mounted_data_directory_is_only_emptied(
    params: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Disk, "mount_points", lambda _disk: [params["data_directory"]])
    apply(params, FakeRunner().on("systemctl"))
    assert list((tmp_path / "data").iterdir()) == []


@pytest.mark.parametrize("check_mode", [True, False])
def test_member_with_peers_is_refused(params: dict[str, Any], tmp_path: Path, check_mode: bool) -> None:
    runner = FakeRunner().on("systemctl")
    with pytest.raises(QuorumError, match=r"E2337 .* 3 members"):
        apply({**params, "leave_cluster": True}, runner, check_mode)
    assert runner.lines() == []
    assert (tmp_path / "data/member/wal/0").exists()


def test_single_or_unreachable_member_is_removed(params: dict[str, Any]) -> None:
    leaving = {**params, "leave_cluster": True}
    predicted = apply(leaving, FakeRunner().on("systemctl"), True, LocalEtcd("etcd1"))
    assert predicted[0] == "the service etcd"
    etcd = LocalEtcd("etcd1", "etcd2", "etcd3")
    etcd.member("etcd1").up = False
    assert apply(leaving, FakeRunner().on("systemctl"), False, etcd) == predicted


def test_unrelated_files_are_kept(params: dict[str, Any], tmp_path: Path) -> None:
    unrelated = ["data/photos/1.jpg", "data/lost+found/x", "data/members", "etc/ssl/own.key"]
    for path in (*unrelated, "data/member.before-20261129T013000Z-a/wal/0", "data/.restore-a/x"):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text("")
    predicted = apply(params, FakeRunner().on("systemctl"), check_mode=True)
    assert apply(params, FakeRunner().on("systemctl")) == predicted
    left = {str(path.relative_to(tmp_path)) for path in tmp_path.rglob("*") if path.is_file()}
    assert left == {*unrelated, "bin/other"}
    assert apply(params, FakeRunner()) == []


def test_symlinked_data_directory_is_emptied_and_the_link_kept(params: dict[str, Any], tmp_path: Path) -> None:
    (tmp_path / "data").rename(tmp_path / "disk")
    (tmp_path / "data").symlink_to(tmp_path / "disk")
    apply(params, FakeRunner().on("systemctl"))
    assert (tmp_path / "data").is_symlink()
    assert list((tmp_path / "disk").iterdir()) == []


def test_unmanaged_etcd_keeps_its_service_binaries_and_data(params: dict[str, Any], tmp_path: Path) -> None:
    (tmp_path / "units/etcd.service").write_text("Description=etcd of Patroni\n")
    assert apply(params, FakeRunner()) == [str(tmp_path / "etc/pki"), str(tmp_path / "etc")]
    assert (tmp_path / "bin/etcd").exists() and (tmp_path / "data/member/wal/0").exists()


def test_data_in_use_is_not_removed(params: dict[str, Any], tmp_path: Path) -> None:
    database = tmp_path / "data/member/snap/db"
    database.parent.mkdir()
    with database.open("w") as held:
        fcntl.flock(held, fcntl.LOCK_EX)
        with pytest.raises(QuorumError, match=r"E2318 .* in"):
            apply(params, FakeRunner().on("systemctl"))
    assert (tmp_path / "data/member/wal/0").exists()
    apply(params, FakeRunner().on("systemctl"))
    assert not (tmp_path / "data").exists()


def test_a_stopped_member_with_data_is_kept_while_etcd_has_no_quorum(params, tmp_path):
    etcd, lost = LocalEtcd("etcd1", "etcd2", "etcd3"), {**params, "leave_cluster": True, "quorum_lost": True}
    etcd.member("etcd1").up = False
    assert apply(lost, FakeRunner(), True, etcd)
    (tmp_path / "data/member/wal/0.wal").write_text("entries")
    with pytest.raises(QuorumError, match="E2337"):
        apply(lost, FakeRunner(), False, etcd)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which directories etcd may use, and which entries in them are managed."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_directory
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


@pytest.mark.parametrize(
    ("path", "part"),
    [
        ("/data/member", "/data/member"),
        ("//data/member/wal/0.wal", "/data/member"),
        ("/data/member.before-20261129T013000Z-a/wal", "/data/member.before-20261129T013000Z-a"),
        ("/data/.restore-a", "/data/.restore-a"),
        ("/data/kubeadm-backup-etcd-2026-11-29-01-30-00/etcd", "/data/kubeadm-backup-etcd-2026-11-29-01-30-00"),
        ("/data", ""),
        ("/data/members", ""),
        ("/data/notes/member", ""),
        ("/data2/member", ""),
    ],
)
def test_managed_entries_are_distinguished_from_unmanaged_ones(path: str, part: str) -> None:
    assert data_directory.managed_entry_of(path, "/data/") == part


def test_symlink_is_checked_as_its_target(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to("/etc")
    with pytest.raises(QuorumError, match=r"E2317 .*/link \(resolves to /etc\) is a system directory"):
        data_directory.require_dedicated(str(tmp_path / "link"))


def test_shared_directory_is_allowed_if_it_is_a_mount_point(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "listdir", lambda _path: ["lost+found"])
    with pytest.raises(QuorumError, match=r"E2317 .* /srv is a system directory"):
        data_directory.require_dedicated("/srv")
    monkeypatch.setattr(os.path, "ismount", lambda path: path == "/srv")
    data_directory.require_dedicated("/srv")


def test_error_lists_only_the_first_unmanaged_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(data_directory, "is_system_directory", lambda _path: False)  # as temporary directories are
    for name in ("member", "lost+found", "d", "c", "b"):
        (tmp_path / name).mkdir()
    with pytest.raises(QuorumError, match=r"E2317 .*: b, c, d\. Fix"):
        data_directory.require_dedicated(str(tmp_path))
    (tmp_path / "a").touch()
    with pytest.raises(QuorumError, match=r"a, b, c \.\.\. Fix"):
        data_directory.require_dedicated(str(tmp_path))


def with_member(root: Path, folder: str = "/data/member") -> Host:
    return Host(root).write(f"{folder}/wal/0.wal").write(f"{folder}/snap/db", "x" * (3 << 20))


def test_data_is_renamed_and_its_copies_are_reported(tmp_path: Path) -> None:
    host = with_member(tmp_path).write(data_directory.ENVIRONMENT, 'ETCD_DATA_DIR="/data"\n')
    assert data_directory.facts(host.disk)["copies"] == {}
    first = data_directory.set_aside(host.disk, "/data")
    assert data_directory.set_aside(host.disk, "/data") == ""
    second = data_directory.set_aside(with_member(tmp_path).disk, "/data")
    assert data_directory.facts(host.disk)["copies"] == {first: 3, second: 3}
    assert not host.disk.exists("/data/member")


def test_data_behind_a_link_is_moved_and_the_link_stays(tmp_path: Path) -> None:
    host = with_member(tmp_path, "/disk")
    (tmp_path / "data").mkdir()
    (tmp_path / "data/member").symlink_to(tmp_path / "disk")
    kept = data_directory.set_aside(host.disk, "/data")
    assert host.files() == {f"{kept}/wal/0.wal", f"{kept}/snap/db"}
    assert (tmp_path / "data/member").is_symlink()


def test_data_with_a_disk_mounted_inside_is_not_touched(tmp_path: Path) -> None:
    host = with_member(tmp_path).write("/proc/self/mounts", "/dev/vdb /data/member/wal ext4 rw 0 0\n")
    before = host.files()
    with pytest.raises(QuorumError, match="E2117"):
        data_directory.set_aside(host.disk, "/data")
    assert host.files() == before


@pytest.mark.parametrize(("host", "address"), [("10.0.0.31", "10.0.0.31"), ("[fd00::31]", "fd00::31")])
def test_an_external_member_with_data_reports_its_address_and_directory(tmp_path, host, address):
    (tmp_path / "etc/etcd").mkdir(parents=True)
    settings = f'ETCD_DATA_DIR="/data/etcd/"\nETCD_INITIAL_ADVERTISE_PEER_URLS="https://{host}:2380"\n'
    (tmp_path / "etc/etcd/etcd.env").write_text(settings)
    assert data_directory.external_member(Host(tmp_path).disk, ["/srv"]) is None
    assert data_directory.external_member(Host(tmp_path).disk, ["/data"])["directory"] == "/data/etcd"
    (tmp_path / "data/etcd/member/wal").mkdir(parents=True)
    assert data_directory.external_member(Host(tmp_path).disk, []) == {"address": address, "directory": "/data/etcd"}

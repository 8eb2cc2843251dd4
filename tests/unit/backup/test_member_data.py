# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finding, copying and dating the data of a surviving member."""

from __future__ import annotations

import json
import shutil
import struct
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups, member_data, snapshot_content
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import survivor
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import peers

MEMBER = {"etc/etcd/etcd.env": 'ETCD_DATA_DIR="/data"', "data/member/snap/db": "x", "data/member/wal/0.wal": "x"}


def disk_with(root: Path, files: dict[str, str]) -> Disk:
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    return Disk(str(root))


def message(number: int, content: bytes) -> bytes:
    return bytes([number << 3 | 2, len(content)]) + content


def test_missing_data_and_a_full_disk_are_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(QuorumError, match="E2984"):
        member_data.locate(Disk(str(tmp_path)), "e1")
    usage = shutil.disk_usage(tmp_path)._replace(free=1 << 20)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage)
    with pytest.raises(QuorumError, match="E2346"):
        member_data.locate(disk_with(tmp_path, MEMBER), "e1").require_space(str(tmp_path))


def test_a_database_that_changes_during_the_copy_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    source, copytree = member_data.locate(disk_with(tmp_path, MEMBER), "e1"), shutil.copytree

    def copy_and_write(origin: str, target: str, **_options: object) -> None:
        copytree(origin, target)
        with open(source.database, "a") as file:
            file.write("x")

    monkeypatch.setattr(shutil, "copytree", copy_and_write)
    with pytest.raises(QuorumError, match=r"E2984 .* keeps changing"):
        survivor.copy(source, str(tmp_path / "copy"))


def test_another_minor_version_is_refused(tmp_path: Path) -> None:
    disk = disk_with(tmp_path, {"etc/kubernetes/manifests/etcd.yaml": "  image: mirror:5000/etcd:3.6.8-0"})
    member_data.require_same_minor(disk, "3.6.14")
    with pytest.raises(QuorumError, match="E2984"):
        member_data.require_same_minor(disk, "3.7.1")


def test_a_newer_snapshot_is_reported_and_unreadable_files_are_skipped(tmp_path: Path) -> None:
    manifest = {"format": backups.SNAPSHOT_FORMAT, "cluster": "k", "snapshot": {"sha256": "", "revision": 70}}
    disk = disk_with(tmp_path, {**MEMBER, "manifest": json.dumps(manifest), "b/broken.tar": "x"})
    backups.bundle(disk.path("/b/k.snapshot.tar"), {backups.MANIFEST: disk.path("/manifest")})
    found = member_data.revisions(disk, "e1", "k", "/b")
    assert found == {"/b/k.snapshot.tar on e1": 70}
    assert member_data.revisions(disk, "e1", "other", "/b") == {}
    assert [len(member_data.newer_data(revision, found)) for revision in (69, 70)] == [1, 0]


def test_a_database_with_invalid_page_numbers_is_skipped(tmp_path: Path) -> None:
    disk = disk_with(tmp_path, MEMBER)
    meta = struct.pack("<16xI4xI4xQ", 0xED0CDAED, 4096, 2).ljust(4096, b"\0")  # magic, page size, root page
    (tmp_path / "data/member/snap/db").write_bytes(meta * 2 + b"\xff" * 4096)
    assert member_data.revisions(disk, "e1", "k", "/b") == {}
    assert peers.probe(disk) == []


def test_objects_are_decoded_unless_encrypted(monkeypatch: pytest.MonkeyPatch) -> None:
    def store(*values: bytes) -> None:
        monkeypatch.setattr(snapshot_content, "values", lambda _path, key: dict(zip((key, b"other"), values)))

    store(b"k8s\0" + message(2, message(2, message(1, b"ClusterConfiguration") + message(2, b"kind: x"))))
    assert member_data.kubeadm_configuration("") == "kind: x"
    store(*(b"k8s\0" + message(2, message(2, message(4, bytes([8, seconds])))) for seconds in (61, 5)))
    assert member_data.newest_renewal("") == "1970-01-01T00:01:01Z"
    store(b"k8s:enc:secretbox:v1:")
    assert (member_data.kubeadm_configuration(""), member_data.newest_renewal("")) == ("", "")

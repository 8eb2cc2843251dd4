# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Scheduled snapshots are written atomically, from healthy members only. tests/etcd uses real etcd."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import subprocess
import sys
import tarfile
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import (
    backups,
    scheduled_snapshot,
    snapshot_content,
    snapshot_job,
    snapshot_timer,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.snapshot_job import Job
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import Credentials
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import SNAPSHOT, SavedEtcd
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_cluster_backup import programs
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_cluster_restore import certificate


@pytest.fixture
def etcd() -> SavedEtcd:
    return SavedEtcd("a", "b", "c")


@pytest.fixture
def job(tmp_path: Path, etcd: SavedEtcd) -> Job:
    certificate(tmp_path / "ca.crt")
    folder = str(tmp_path / "saved")
    return Job("k8s", folder, 2, etcd.endpoints[1], "etcdutl", Credentials(str(tmp_path / "ca.crt"), "", ""))


def save(job: Job, etcd: SavedEtcd, restored_hash: int = 5) -> str:
    path, _snapshot = snapshot_job.save(job, etcd, programs(restored_hash))  # type: ignore[arg-type]  # a fake gateway
    return path


def test_local_member_is_saved_to_one_file(job: Job, etcd: SavedEtcd) -> None:
    path = save(job, etcd)
    assert [os.path.join(job.directory, name) for name in os.listdir(job.directory)] == [path]
    assert path.endswith("Z-b.snapshot.tar")
    assert os.stat(path).st_mode & 0o777 == 0o600
    assert os.stat(job.directory).st_mode & 0o777 == 0o700
    assert {host for host, _path in etcd.calls} == {job.endpoint}
    with tarfile.open(path) as archive:
        parts = {entry.name: file.read() for entry in archive if (file := archive.extractfile(entry))}
    assert parts[backups.SNAPSHOT] == SNAPSHOT
    manifest = backups.parse_manifest(parts[backups.MANIFEST].decode(), "k8s", backups.SNAPSHOT_FORMAT)
    assert (manifest["snapshot"]["keys"], manifest["snapshot"]["member"]) == (3, "b")
    assert manifest["etcd_ca"] == x509.ca_cert_hash(Path(job.credentials.ca).read_text())
    assert "KEY" not in json.dumps(manifest)


def test_compacted_revision_is_verified_without_its_hash(job: Job, etcd: SavedEtcd) -> None:
    etcd.compacted = True
    with tarfile.open(save(job, etcd, restored_hash=7)) as archive:
        file = archive.extractfile(backups.MANIFEST)
        assert file is not None
        assert json.load(file)["snapshot"]["hash"] == 7


def test_old_snapshots_are_pruned_but_backups_are_not(job: Job, etcd: SavedEtcd) -> None:
    os.makedirs(job.directory)
    older = [backups.snapshot_name("k8s", f"2020010{day}T000000Z", "b") for day in (1, 2, 3)]
    for name in (*older, "k8s-20200101T000000Z.tar", "other-20200101T000000Z-b.snapshot.tar"):
        Path(job.directory, name).write_text("")
    newest = os.path.basename(save(job, etcd))
    assert snapshot_job.prune(job, newest) == list(older[:2])
    kept = {older[2], newest, "k8s-20200101T000000Z.tar", "other-20200101T000000Z-b.snapshot.tar"}
    assert set(os.listdir(job.directory)) == kept


def test_the_timer_frees_a_full_disk(job: Job, etcd: SavedEtcd, monkeypatch: pytest.MonkeyPatch) -> None:
    os.makedirs(job.directory)
    older = [Path(job.directory, backups.snapshot_name("k8s", f"2020010{day}T000000Z", "b")) for day in (1, 2, 3)]
    for path in older:
        path.touch()
        os.truncate(path, 200 << 20)
    usage = shutil.disk_usage(job.directory)._replace(total=600 << 20)
    monkeypatch.setattr(
        shutil, "disk_usage", lambda _path: usage._replace(free=sum(200 << 20 for one in older if not one.exists()))
    )
    monkeypatch.setattr(f"{Credentials.__module__}.HttpGateway", lambda *_arguments: etcd)
    options = {"cluster": "k8s", "directory": job.directory, "endpoint": job.endpoint, "keep": 24, "etcdutl": "etcdutl"}
    options.update(dict.fromkeys(("ca-cert", "client-cert", "client-key"), job.credentials.ca))
    lines = list(scheduled_snapshot.run([f"--{name}={value}" for name, value in options.items()], programs(5)))
    assert lines[-1].startswith("saved")
    assert (older[0].exists(), older[-1].exists()) == (False, True)


def test_unhealthy_member_is_not_saved(job: Job, etcd: SavedEtcd) -> None:
    etcd.member("b").alarm = "CORRUPT"
    with pytest.raises(QuorumError, match=r"E2340 b is not healthy, .* CORRUPT"):
        save(job, etcd)
    etcd.member("b").alarm = ""
    etcd.member("b").learner = True
    with pytest.raises(QuorumError, match=r"E2340 .* is a learner"):
        save(job, etcd)
    etcd.member("b").learner = False
    for name in ("a", "c"):
        etcd.member(name).up = False
    with pytest.raises(QuorumError, match=r"E2340 b is not healthy, .* timed out"):
        save(job, etcd)
    assert os.listdir(job.directory) == []


def test_failed_verification_and_killed_runs_leave_no_files(job: Job, etcd: SavedEtcd) -> None:
    left = Path(job.directory, f"{snapshot_job.SCRATCH}killed")
    left.mkdir(parents=True)
    (left / "snapshot.db.part").write_text("")
    with pytest.raises(QuorumError, match="E2345"):
        save(job, etcd, restored_hash=6)
    assert os.listdir(job.directory) == []


@pytest.mark.parametrize(
    ("folder", "said"),
    [
        ("saved", "E2303 "),
        ("/dev/null/saved", "[Errno 20] Not a directory: '/dev/null/saved'"),
    ],
)
def test_errors_are_one_line(tmp_path: Path, folder: str, said: str) -> None:
    path = tmp_path / "program.pyz"
    path.write_bytes(snapshot_timer.program())
    given = {"cluster": "k8s", "directory": str(tmp_path / folder), "endpoint": "https://127.0.0.1:1", "keep": "2"}
    given.update(dict.fromkeys(("etcdutl", "ca-cert", "client-cert", "client-key"), "/none"))
    argv = [sys.executable, "-I", str(path), *(f"--{name}={value}" for name, value in given.items())]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr.startswith(said)
    assert done.stderr.count("\n") == 1


def test_the_new_snapshot_stays_if_the_clock_is_behind(job: Job, etcd: SavedEtcd) -> None:
    os.makedirs(job.directory)
    later = [backups.snapshot_name("k8s", f"2999010{day}T000000Z", "b") for day in (1, 2)]
    for name in later:
        Path(job.directory, name).touch()
    assert snapshot_job.prune(job, save(job, etcd)) == later[:1]


@pytest.mark.parametrize("keys", [2, 3])
def test_without_etcdutl_the_keys_are_counted(
    job: Job, etcd: SavedEtcd, monkeypatch: pytest.MonkeyPatch, keys: int
) -> None:
    call = etcd.call
    monkeypatch.setattr(etcd, "call", lambda *given: {"count": "3"} if "count_only" in given[2] else call(*given))
    monkeypatch.setattr(snapshot_content, "count_keys", lambda _path: keys)
    with contextlib.nullcontext() if keys == 3 else pytest.raises(QuorumError, match="E2345"):
        save(replace(job, etcdutl=""), etcd)
    assert len(os.listdir(job.directory)) == (keys == 3)

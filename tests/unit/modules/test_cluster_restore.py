# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test cluster_restore: restoring valid backups, and refusing invalid ones before any change.

openssl is real. The etcd binaries are faked here, and tested in tests/etcd.
"""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import snapshots
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.plugins.modules import cluster_restore
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import KEY, PASSPHRASE, make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner


@pytest.fixture
def runner(monkeypatch: pytest.MonkeyPatch) -> FakeRunner:
    """The real openssl, and an etcdutl that finds 3 keys at revision 7."""
    make_keys_quickly(monkeypatch)
    status = '{"revision":7,"totalKey":3,"totalSize":4096,"version":"3.7.0"}'
    runner = FakeRunner(SubprocessRunner()).on("etcdutl version", Result(0, "etcdutl version: 3.7.0\n"))
    return runner.on("etcdutl snapshot", Result(0, status))


class Backup:
    """A backup with its parts on disk, which a test may corrupt before it is bundled."""

    def __init__(
        self, folder: Path, runner: FakeRunner, cluster: str = "kubernetes", ca: str = "", **snapshot: Any
    ) -> None:
        self.folder, self.runner = folder / "parts", runner
        self.folder.mkdir()
        database = b"x" * 1024
        (self.folder / backups.SNAPSHOT).write_bytes(database + hashlib.sha256(database).digest())
        digest = hashlib.sha256((self.folder / backups.SNAPSHOT).read_bytes()).hexdigest()
        described = {"sha256": digest, "revision": 7, "keys": 3, "etcd_version": "3.7.0", **snapshot}
        self.write(backups.CONFIGURATION, "kind: ClusterConfiguration\n")
        files = {backups.CONFIGURATION: hashlib.sha256(b"kind: ClusterConfiguration\n").hexdigest()}
        manifest = backups.Manifest(
            format=backups.FORMAT_1,
            cluster=cluster,
            created="20261129T013000Z",
            snapshot=described,
            versions={"kubernetes": "v1.37.1"},
            files=files,
        )
        self.write(backups.MANIFEST, json.dumps(manifest))
        pki = folder / "pki"
        pki.mkdir()
        (pki / "ca.key").write_text(KEY)
        (pki / "ca.key").chmod(0o600)
        self.pki = str(pki)
        more = {"etcd1": sealed.pack([], {"certificate": ""}), "etcd2": sealed.pack([self.pki])}
        texts = {backups.OTHER_HOSTS + host: sealed.seal(runner, files, PASSPHRASE) for host, files in more.items()}
        texts[backups.MANIFEST] = json.dumps(manifest)
        texts.update(dict.fromkeys((backups.CA_CERTIFICATE, *backups.ETCD_CA_CERTIFICATES[1:]), ca))
        content = sealed.pack([self.pki], {name: text for name, text in texts.items() if text})
        self.write(backups.SEALED, sealed.seal(runner, content, PASSPHRASE))
        (pki / "ca.key").unlink()
        self.path = folder / "backup.tar"

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text)

    def restore(self, check_mode: bool = False, **overrides: Any) -> dict[str, Any]:
        if not self.path.exists():
            backups.bundle(str(self.path), {path.name: str(path) for path in sorted(self.folder.iterdir())})
        params = {
            "backup": str(self.path),
            "cluster": "kubernetes",
            "passphrase": PASSPHRASE,
            "directory": str(self.path.parent / "opened" / "here"),
            "paths": [self.pki],
            "from_host_archive": False,
            "encryption_config": "",
            "managed_files": False,
            "snapshot": "",
            "control_plane": False,
            "keys_since": "",
            "etcd_ca": "",
            "ca_cert_hash": "",
            "related_ca_hashes": [],
            "data_directory": "",
            "kubernetes_version": "",
            "etcdutl": "etcdutl",
            **overrides,
        }
        return cluster_restore.run(FakeModule(params, check_mode), self.runner)


def certificate(path: Path) -> str:
    """Create a CA certificate with openssl."""
    argv = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    subprocess.run([*argv, "-subj", "/CN=ca", "-keyout", f"{path}.key", "-out", str(path)], check=True)
    return path.read_text()


@pytest.fixture
def backup(tmp_path: Path, runner: FakeRunner) -> Backup:
    return Backup(tmp_path, runner)


@pytest.mark.parametrize("other", [False, True])
def test_backup_is_restored_completely(backup: Backup, other: bool) -> None:
    result = backup.restore(from_host_archive=other)
    key = Path(backup.pki, "ca.key")
    assert result["written"] == [str(key)]
    assert (key.read_text(), key.stat().st_mode & 0o777) == (KEY, 0o600)
    assert result["manifest"]["versions"] == {"kubernetes": "v1.37.1"}
    assert result["bump_revision"] > snapshots.BUMP_REVISION
    assert os.path.exists(result["snapshot"])
    assert os.stat(os.path.dirname(result["snapshot"])).st_mode & 0o777 == 0o700
    assert backup.restore()["written"] == [str(key)]


def test_keys_of_another_host_are_found_regardless_of_its_name(backup: Backup) -> None:
    key = f"{backup.pki}/ca.key"
    assert backup.restore(from_host_archive=True, paths=[backup.pki, key])["written"] == [key, key]
    with pytest.raises(QuorumError, match=r"E2357 the backup does not contain .*/ca.key and /etc/ca.crt"):
        backup.restore(from_host_archive=True, paths=[key, "/etc/ca.crt"])


def test_check_mode_verifies_and_writes_nothing(backup: Backup) -> None:
    assert backup.restore(check_mode=True)["written"] == []
    assert os.listdir(backup.pki) == []
    assert not (backup.path.parent / "opened").exists()
    with pytest.raises(QuorumError, match="E2351"):
        backup.restore(check_mode=True, passphrase="another passphrase")


def test_backup_contains_no_plaintext_secrets(backup: Backup, runner: FakeRunner) -> None:
    backup.restore()
    message = " ".join(runner.lines()) + backup.path.read_bytes().decode(errors="replace")
    assert PASSPHRASE not in message
    assert "PRIVATE KEY" not in message
    assert backup.path.stat().st_mode & 0o777 == 0o600


def test_a_wrong_passphrase_is_refused(backup: Backup) -> None:
    with pytest.raises(QuorumError, match="E2351"):
        backup.restore(passphrase="incorrect horse battery")
    assert os.listdir(backup.pki) == []


@pytest.mark.parametrize("passphrase", ["", "too short"])
def test_missing_passphrase_is_not_reported_as_wrong(backup: Backup, passphrase: str) -> None:
    with pytest.raises(QuorumError, match=r"E2350 .*KUBE_BACKUP_PASSPHRASE"):
        backup.restore(passphrase=passphrase)


def test_a_backup_of_another_cluster_is_refused(tmp_path: Path, runner: FakeRunner) -> None:
    with pytest.raises(QuorumError, match=r"E2354 .* staging, .* kubernetes"):
        Backup(tmp_path, runner, cluster="staging").restore()


def test_a_backup_of_another_cluster_of_the_same_name_is_refused(tmp_path: Path, runner: FakeRunner) -> None:
    cluster_ca, other = certificate(tmp_path / "own"), certificate(tmp_path / "other")
    backup = Backup(tmp_path, runner, ca=cluster_ca)
    with pytest.raises(QuorumError, match=r"E2354 .* CA differs"):
        backup.restore(ca_cert_hash=x509.ca_cert_hash(other))
    assert os.listdir(backup.pki) == []
    assert backup.restore(ca_cert_hash=x509.ca_cert_hash(cluster_ca))["written"]


def test_backup_with_a_retired_ca_is_accepted(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    backup = Backup(tmp_path, runner, ca=ca)
    assert backup.restore(ca_cert_hash="sha256:new", related_ca_hashes=[x509.ca_cert_hash(ca)])["written"]


def test_a_changed_manifest_is_refused(backup: Backup) -> None:
    manifest = json.loads((backup.folder / backups.MANIFEST).read_text())
    manifest["snapshot"]["sha256"] = "0" * 64
    backup.write(backups.MANIFEST, json.dumps(manifest))
    with pytest.raises(QuorumError, match=r"E2353 .*manifest was modified"):
        backup.restore()


def test_a_changed_configuration_is_refused(backup: Backup) -> None:
    backup.write(backups.CONFIGURATION, "kind: Other\n")
    with pytest.raises(QuorumError, match=r"E2353 .*kubeadm configuration"):
        backup.restore()


def test_modified_encrypted_part_is_refused(backup: Backup) -> None:
    text = json.loads((backup.folder / backups.SEALED).read_text())
    text["data"] = text["data"][:-8] + "AAAAAAA="
    backup.write(backups.SEALED, json.dumps(text))
    with pytest.raises(QuorumError, match="E2351"):
        backup.restore()


@pytest.mark.parametrize("text", ["", "{", "{}", '{"format": "other"}'])
def test_corrupt_manifest_or_encrypted_part_is_refused(backup: Backup, text: str) -> None:
    backup.write(backups.SEALED, text)
    with pytest.raises(QuorumError, match="E2351"):
        backup.restore()
    backup.write(backups.MANIFEST, text)
    backup.path.unlink()
    with pytest.raises(QuorumError, match="E2353"):
        backup.restore()


def test_replaced_snapshot_is_refused(backup: Backup) -> None:
    other = b"y" * 1024
    (backup.folder / backups.SNAPSHOT).write_bytes(other + hashlib.sha256(other).digest())
    with pytest.raises(QuorumError, match=r"E2348 .*digest"):
        backup.restore()


def test_a_damaged_snapshot_is_refused(backup: Backup) -> None:
    path = backup.folder / backups.SNAPSHOT
    path.write_bytes(b"z" + path.read_bytes()[1:])
    with pytest.raises(QuorumError, match=r"E2342"):
        backup.restore()


def test_snapshot_with_different_etcd_keys_is_refused(tmp_path: Path, runner: FakeRunner) -> None:
    with pytest.raises(QuorumError, match=r"E2348 .*number of keys is 3 instead of 4"):
        Backup(tmp_path, runner, keys=4).restore()


@pytest.mark.parametrize("length", [0, 100, 2000])
def test_a_truncated_file_is_refused(backup: Backup, length: int) -> None:
    backup.restore(check_mode=True)
    backup.path.write_bytes(backup.path.read_bytes()[:length])
    with pytest.raises(QuorumError, match="E2355"):
        backup.restore()
    assert os.listdir(backup.pki) == []


def test_free_space_is_checked_before_writing(backup: Backup, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    data = tmp_path / "not yet there" / "etcd"
    backup.restore(data_directory=str(data), check_mode=True)
    monkeypatch.setattr(snapshots, "SPARE_MIB", 10**9)
    with pytest.raises(
        QuorumError, match=rf"E2346 .* 0 MiB .* needs 1000000000 MiB .* {tmp_path} has only \d+ MiB free"
    ):
        backup.restore(data_directory=str(data))
    assert os.listdir(backup.pki) == []
    backup.restore()


def test_mount_inside_the_data_directory_is_reported(
    backup: Backup, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Disk, "mount_points", lambda _disk: [str(tmp_path), f"{tmp_path}/member/wal"])
    with pytest.raises(QuorumError, match=r"E2358 .*member/wal "):
        backup.restore(data_directory=str(tmp_path))
    assert not (tmp_path / "opened" / "here").exists()


def test_full_disk_is_not_reported_as_a_corrupt_backup(backup: Backup, tmp_path: Path) -> None:
    backup.restore(check_mode=True)
    (tmp_path / "full").mkdir()
    (tmp_path / "full" / backups.SNAPSHOT).symlink_to("/dev/full")
    with pytest.raises(QuorumError, match=r"E2346 .*full .*backup.tar"):
        backups.unbundle(str(backup.path), str(tmp_path / "full"))


def test_missing_file_is_reported(backup: Backup, tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"E2355 .*none.tar"):
        backup.restore(backup=str(tmp_path / "none.tar"))
    assert not (tmp_path / "opened" / "here").exists()


class NewerSnapshot:
    """A scheduled snapshot that is newer than the backup, which a test may corrupt."""

    def __init__(self, folder: Path, etcd_ca: str, **described: Any) -> None:
        self.path, self.folder = folder / "later.snapshot.tar", folder / "later"
        self.folder.mkdir()
        database = b"y" * 1024
        self.content = database + hashlib.sha256(database).digest()
        digest = hashlib.sha256(self.content).hexdigest()
        self.described = {"sha256": digest, "revision": 7, "keys": 3, "etcd_version": "3.7.0", **described}
        manifest = backups.Manifest(
            format=backups.SNAPSHOT_FORMAT,
            cluster="kubernetes",
            created="20261130T010000Z",
            snapshot=self.described,
            etcd_ca=etcd_ca,
        )
        self.write({backups.MANIFEST: json.dumps(manifest).encode(), backups.SNAPSHOT: self.content})

    def write(self, parts: dict[str, bytes]) -> None:
        for name, content in parts.items():
            (self.folder / name).write_bytes(content)
        backups.bundle(str(self.path), {path.name: str(path) for path in sorted(self.folder.iterdir())})


@pytest.fixture
def ca(tmp_path: Path) -> str:
    return certificate(tmp_path / "ca.crt")


def test_newer_snapshot_is_restored_with_the_backups_pki(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    backup, later = Backup(tmp_path, runner, ca=ca), NewerSnapshot(tmp_path, x509.ca_cert_hash(ca))
    result = backup.restore(snapshot=str(later.path))
    assert Path(result["snapshot"]).read_bytes() == later.content
    assert result["manifest"]["snapshot"] == later.described
    assert result["manifest"]["created"] == "20261130T010000Z"
    assert Path(backup.pki, "ca.key").read_text() == KEY
    # The playbook does this to extract more secrets from the backup.
    backup.restore()
    assert Path(result["snapshot"]).read_bytes() == later.content


def test_a_snapshot_needs_no_backup(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    backup, later = Backup(tmp_path, runner), NewerSnapshot(tmp_path, x509.ca_cert_hash(ca))
    alone = {"backup": "", "passphrase": "", "paths": [], "snapshot": str(later.path)}
    with pytest.raises(QuorumError, match="E2354"):  # this machine is no control plane of that cluster
        backup.restore(**alone, keys_since="20260101T000000Z")
    result = backup.restore(**alone)
    assert Path(result["snapshot"]).read_bytes() == later.content
    assert result["manifest"] == {"created": "20261130T010000Z", "snapshot": later.described}
    assert (result["encryption_config"], result["managed_files"], result["written"]) == ([], [], [])


def test_newer_snapshot_of_another_etcd_is_refused(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    other = x509.ca_cert_hash(certificate(tmp_path / "other.crt"))
    with pytest.raises(QuorumError, match=r"E2354 .* the snapshot"):
        Backup(tmp_path, runner, ca=ca).restore(snapshot=str(NewerSnapshot(tmp_path, other).path))
    assert not (tmp_path / "opened" / "here").exists()


def test_backup_must_match_the_running_etcd_ca(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    backup = Backup(tmp_path, runner, ca=ca)
    backup.restore(etcd_ca=str(tmp_path / "ca.crt"))
    backup.restore(etcd_ca=str(tmp_path / "none.crt"))
    certificate(tmp_path / "other.crt")
    with pytest.raises(QuorumError, match=r"E2354 .* the running etcd"):
        backup.restore(etcd_ca=str(tmp_path / "other.crt"))


@pytest.mark.parametrize(
    ("case", "code"),
    [("truncated", "E2355"), ("damaged", "E2342"), ("line", "E2343"), ("cluster", "E2354"), ("backup", "E2355")],
)
def test_invalid_newer_snapshot_is_refused(tmp_path: Path, runner: FakeRunner, ca: str, case: str, code: str) -> None:
    backup = Backup(tmp_path, runner, ca=ca)
    later = NewerSnapshot(tmp_path, x509.ca_cert_hash(ca), **({"etcd_version": "3.9.0"} if case == "line" else {}))
    if case == "truncated":
        later.path.write_bytes(later.path.read_bytes()[:1500])
    elif case == "damaged":
        later.write({backups.SNAPSHOT: b"z" + later.content[1:]})
    elif case == "cluster":
        manifest = backups.Manifest(
            format=backups.SNAPSHOT_FORMAT,
            cluster="staging",
            created="20261130T010000Z",
            snapshot=later.described,
            etcd_ca=x509.ca_cert_hash(ca),
        )
        later.write({backups.MANIFEST: json.dumps(manifest).encode()})
    elif case == "backup":
        backup.restore(check_mode=True)
        later.path = backup.path
    with pytest.raises(QuorumError, match=code):
        backup.restore(snapshot=str(later.path))
    assert os.listdir(backup.pki) == []


def test_snapshot_file_is_refused_as_a_backup(tmp_path: Path, runner: FakeRunner, ca: str) -> None:
    later = NewerSnapshot(tmp_path, x509.ca_cert_hash(ca))
    with pytest.raises(QuorumError, match=r"E2355 .* is only a snapshot, not a backup.*kube_restore_snapshot"):
        Backup(tmp_path, runner, ca=ca).restore(backup=str(later.path))


def test_only_a_newer_minor_version_is_refused_and_before_any_change(backup: Backup) -> None:
    with pytest.raises(QuorumError, match="E2987"):
        backup.restore(kubernetes_version="1.36.9")
    assert os.listdir(backup.pki) == []
    assert backup.restore(kubernetes_version="1.37.0")["written"]


def test_an_old_kube_version_is_reported_instead_of_its_old_etcdutl(tmp_path: Path, runner: FakeRunner) -> None:
    with pytest.raises(QuorumError, match="E2987"):
        Backup(tmp_path, runner, etcd_version="3.8.0").restore(kubernetes_version="1.36.9")


@pytest.mark.parametrize(("version", "warns"), [("1.37.9", False), ("1.38.0", True)])
def test_a_restore_at_a_newer_minor_version_warns(backup: Backup, version: str, warns: bool) -> None:
    assert (version in str(backup.restore(kubernetes_version=version).get("warnings"))) == warns

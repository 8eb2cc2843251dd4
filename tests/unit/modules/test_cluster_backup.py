# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test cluster_backup: atomic writes, pruning, and restoring the backup."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backup_file, backups
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client as etcd_client
from ansible_collections.quorum.kubernetes.plugins.modules import cluster_backup, cluster_restore
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_encryption import FLAG, pod
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import PASSPHRASE, make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import SNAPSHOT, SavedEtcd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner

from tests.support.failures import bad_backups


def programs(restored_hash: int = 5, configuration: str = "kind: ClusterConfiguration\n") -> FakeRunner:
    """The real openssl; kubectl and etcdutl are faked."""
    hashed = {"hash": restored_hash, "hashRevision": 7, "compactRevision": -1}
    stored = {"data": {"ClusterConfiguration": configuration}}
    runner = FakeRunner(SubprocessRunner()).on("etcdutl version", Result(0, "etcdutl version: 3.7.0\n"))
    runner.on("etcdutl", Result(0, '{"revision":7,"totalKey":3,"totalSize":1024,"version":"3.7.0"}'))
    runner.on("etcdutl hashkv", Result(0, json.dumps(hashed)))
    runner.on("kubeadm-config", Result(0, json.dumps(stored)))
    return runner.on("/version", Result(0, '{"gitVersion": "v1.37.1"}'))


@pytest.fixture
def etcd() -> SavedEtcd:
    return SavedEtcd("cp1", "cp2", "cp3")


@pytest.fixture
def params(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, etcd: SavedEtcd) -> dict[str, Any]:
    make_keys_quickly(monkeypatch)
    monkeypatch.setattr(etcd_client, "HttpGateway", lambda *_given: etcd)
    monkeypatch.setattr(backups, "PKI_DIRECTORIES", (str(tmp_path / "pki"),))
    monkeypatch.setattr(paths, "MANAGED_FILES", str(tmp_path / "quorum"))
    monkeypatch.setattr(paths, "FILE_INDEX", str(tmp_path / "quorum" / "files.json"))
    (tmp_path / "pki").mkdir()
    (tmp_path / "pki" / "ca.key").write_text("secret key\n")
    manifest = tmp_path / "kube-apiserver.yaml"
    flags = {"servers": etcd.endpoints[0], "cafile": "/ca", "certfile": "/cert", "keyfile": "/key"}
    manifest.write_text("".join(f"    - --etcd-{name}={value}\n" for name, value in flags.items()))
    return {
        "cluster": "kubernetes",
        "directory": str(tmp_path / "backups"),
        "keep": 2,
        "passphrase": PASSPHRASE,
        "host_archives": {"etcd1": "sealed elsewhere"},
        "require_etcd_ca": False,
        "exports": {},
        "etcdutl": "etcdutl",
        "api_server_manifest": str(manifest),
        "request_timeout": 5,
    }


def restore(created: dict[str, Any], runner: FakeRunner, tmp_path: Path, **overrides: Any) -> dict[str, Any]:
    params = {
        "backup": created["path"],
        "cluster": "kubernetes",
        "passphrase": PASSPHRASE,
        "ca_cert_hash": "",
        "kubernetes_version": "",
        "related_ca_hashes": [],
        "directory": str(tmp_path / "opened" / "here"),
        "paths": [],
        "from_host_archive": False,
        "encryption_config": "",
        "managed_files": False,
        "snapshot": "",
        "etcd_ca": "",
        "data_directory": "",
        "etcdutl": "etcdutl",
    }
    return cluster_restore.run(FakeModule({**params, **overrides}), runner)


ENCRYPTION_CONFIG = "kind: EncryptionConfiguration\nresources: []\n"


def encrypting(params: dict[str, Any], key: Path) -> FakeRunner:
    """Mount this host file in the API server as /enc/NAME."""
    key.parent.mkdir(exist_ok=True)
    key.write_text(ENCRYPTION_CONFIG)
    key.chmod(0o600)
    with open(params["api_server_manifest"], "a") as manifest:
        manifest.write(f"    - {FLAG}=/enc/{key.name}\n")
    parsed = pod([f"{FLAG}=/enc/{key.name}"], (str(key.parent), "/enc"))
    return programs().on("patch --local", Result(0, json.dumps(parsed)))


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_backup_without_the_encryption_key_fails(params: dict[str, Any], tmp_path: Path, check_mode: bool) -> None:
    runner = encrypting(params, tmp_path / "srv" / "keys.yml")
    (tmp_path / "srv" / "keys.yml").unlink()
    with pytest.raises(QuorumError, match="E2366"):
        cluster_backup.run(FakeModule(params, check_mode), runner)
    assert not os.path.exists(params["directory"])


@pytest.mark.parametrize("directory", ["srv", "pki"])
@pytest.mark.parametrize("is_old", [False, True], ids=["today's backup", "a backup that does not name it"])
def test_encryption_key_is_restored_to_its_original_path(
    params: dict[str, Any], tmp_path: Path, directory: str, is_old: bool
) -> None:
    key = tmp_path / directory / "keys.yml"
    runner = encrypting(params, key)
    created = cluster_backup.run(FakeModule(params), runner)
    if is_old:
        (tmp_path / "parts").mkdir()
        old = backup_file.read(runner, created["path"], str(tmp_path / "parts"), "kubernetes", PASSPHRASE)
        del old.manifest["encryption_config"]
        backup_file.write(runner, old, created["path"], PASSPHRASE, backups.FORMAT_1)
    shutil.rmtree(key.parent)
    opened = restore(created, runner, tmp_path)
    assert (opened["encryption_config"], opened["written"], key.exists()) == ([str(key)], [], False)
    assert restore(created, runner, tmp_path, encryption_config="replace")["written"] == [str(key)]
    assert (key.read_text(), key.stat().st_mode & 0o777) == (ENCRYPTION_CONFIG, 0o600)
    assert restore(created, runner, tmp_path, encryption_config="replace")["written"] == []
    assert os.listdir(key.parent) == [key.name]


@pytest.mark.parametrize("mode", ["replace", "if_missing"])
def test_a_rotated_key_is_never_lost(params: dict[str, Any], tmp_path: Path, mode: str) -> None:
    key = tmp_path / "pki" / "keys.yml"
    runner = encrypting(params, key)
    created = cluster_backup.run(FakeModule(params), runner)
    key.write_text("rotated")
    for _run in range(2):
        restore(created, runner, tmp_path, encryption_config=mode, paths=[str(tmp_path)])
    (copy,) = key.parent.glob("keys.yml.*")
    assert (key.read_text(), copy.read_text()) == (
        (ENCRYPTION_CONFIG, "rotated") if mode == "replace" else ("rotated", ENCRYPTION_CONFIG)
    )
    assert copy.stat().st_mode & 0o777 == 0o600


def test_an_old_backup_that_lacks_the_key_opens_with_a_warning(params: dict[str, Any], tmp_path: Path) -> None:
    stored = "apiServer:\n  extraArgs:\n  - name: encryption-provider-config\n"
    assert "warnings" not in restore(cluster_backup.run(FakeModule(params), programs()), programs(), tmp_path)
    created = cluster_backup.run(FakeModule(params), programs(configuration=stored))
    assert len(restore(created, programs(), tmp_path)["warnings"]) == 1


def test_backup_can_be_restored(params: dict[str, Any], tmp_path: Path) -> None:
    runner = programs()
    created = cluster_backup.run(FakeModule(params), runner)
    assert created["manifest"]["versions"] == {"kubernetes": "v1.37.1", "etcd": "3.7.0"}
    assert (created["manifest"]["snapshot"]["keys"], created["manifest"]["snapshot"]["hash"]) == (3, 5)
    assert os.stat(created["path"]).st_mode & 0o777 == 0o600
    assert os.listdir(params["directory"]) == [os.path.basename(created["path"])]
    (tmp_path / "pki" / "ca.key").unlink()
    opened = restore(created, runner, tmp_path, paths=[str(tmp_path / "pki")])
    assert opened["manifest"] == created["manifest"]
    assert (tmp_path / "pki" / "ca.key").read_text() == "secret key\n"
    assert Path(opened["snapshot"]).read_bytes() == SNAPSHOT
    assert PASSPHRASE not in " ".join(runner.lines())


def test_failed_snapshot_verification_leaves_no_files(params: dict[str, Any]) -> None:
    with pytest.raises(QuorumError, match=r"E2345 .*hash .* 6 instead of 5"):
        cluster_backup.run(FakeModule(params), programs(restored_hash=6))
    assert os.listdir(params["directory"]) == []


def test_older_backups_are_pruned_after_success(params: dict[str, Any]) -> None:
    os.makedirs(params["directory"])
    for day in (1, 2, 3):
        Path(params["directory"], f"kubernetes-2020010{day}T000000Z.tar").write_text("")
    created = cluster_backup.run(FakeModule(params), programs())
    assert created["removed"] == ["kubernetes-20200101T000000Z.tar", "kubernetes-20200102T000000Z.tar"]
    assert sorted(os.listdir(params["directory"])) == [
        "kubernetes-20200103T000000Z.tar",
        os.path.basename(created["path"]),
    ]


def test_leftovers_of_killed_runs_are_removed(params: dict[str, Any]) -> None:
    remaining = Path(params["directory"], f"{backup_file.SCRATCH}killed")
    remaining.mkdir(parents=True)
    (remaining / backups.SNAPSHOT).write_bytes(SNAPSHOT)
    created = cluster_backup.run(FakeModule(params), programs())
    assert os.listdir(params["directory"]) == [os.path.basename(created["path"])]


def test_next_run_cleans_up_after_a_killed_run(params: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    def killed(path: str, _files: object) -> None:
        Path(f"{path}.part").write_text("half a backup")
        written.extend(os.listdir(params["directory"]))
        raise KeyboardInterrupt

    written: list[str] = []
    monkeypatch.setattr(backups, "bundle", killed)
    with pytest.raises(KeyboardInterrupt):
        cluster_backup.run(FakeModule(params), programs())
    assert [name for name in written if not name.startswith(backup_file.SCRATCH)] == []


def test_check_mode_validates_without_writing(params: dict[str, Any], etcd: SavedEtcd) -> None:
    assert cluster_backup.run(FakeModule(params, True), programs())["changed"]
    assert not os.path.exists(params["directory"])
    for member in etcd.members:
        member.alarm = "NOSPACE"
    with pytest.raises(QuorumError, match=r"E2340 .* cp1 .*NOSPACE.* cp2 .* Fix: "):
        cluster_backup.run(FakeModule(params, True), programs())


def test_passphrase_is_validated_first(params: dict[str, Any]) -> None:
    with pytest.raises(QuorumError, match="E2350"):
        cluster_backup.run(FakeModule({**params, "passphrase": ""}, True), programs())


def test_only_the_manifest_is_plain_text(params: dict[str, Any]) -> None:
    content = Path(cluster_backup.run(FakeModule(params), programs())["path"]).read_bytes()
    assert [text for text in (SNAPSHOT[:32], b"ClusterConfiguration", b"secret key") if text in content] == []


@pytest.mark.parametrize(
    ("damage", "code"),
    [
        ("truncated", "E2355"),
        ("one bit flipped", "E2342"),
        ("other manifest", "E2353"),
        ("other line of etcd", "E2343"),
    ],
)
def test_damaged_backup_is_refused(params: dict[str, Any], tmp_path: Path, damage: str, code: str) -> None:
    created = cluster_backup.run(FakeModule(params), programs())
    bad_backups.CORRUPTIONS[damage](Path(created["path"]), tmp_path / "bad.tar", PASSPHRASE)
    with pytest.raises(QuorumError, match=code):
        restore(created, programs(), tmp_path, backup=str(tmp_path / "bad.tar"))


@pytest.mark.parametrize("with_pki", [False, True])
def test_only_missing_managed_files_are_restored(params: dict[str, Any], tmp_path: Path, with_pki: bool) -> None:
    key, policy, lost, edited = (tmp_path / name for name in ("quorum/key", "quorum/policy", "lost", "edited"))
    runner = encrypting(params, key)
    key.parent.chmod(0o700)
    for file in (policy, lost, edited):
        file.write_text("old")
    Path(paths.FILE_INDEX).write_text(json.dumps(dict.fromkeys(map(str, (key, lost, edited)), "")))
    created = cluster_backup.run(FakeModule(params), runner)
    shutil.rmtree(key.parent)
    lost.unlink()
    edited.write_text("new")
    options = {"managed_files": True, "encryption_config": "replace", "paths": [str(tmp_path)] if with_pki else []}
    assert len(restore(created, runner, tmp_path, **options)["managed_files"]) == 5
    assert [file.read_text() for file in (key, policy, lost, edited)] == [ENCRYPTION_CONFIG, "old", "old", "new"]
    assert key.parent.stat().st_mode & 0o777 == 0o700
    key.write_text("rotated")
    restore(created, runner, tmp_path, **options)
    assert key.read_text() == ENCRYPTION_CONFIG


@pytest.mark.parametrize(("index", "warnings"), [("{}", 0), ("{", 1), ("[]", 1), ('{"/no/such/file": ""}', 1)])
def test_missing_managed_files_do_not_prevent_a_backup(params: dict[str, Any], index: str, warnings: int) -> None:
    os.mkdir(paths.MANAGED_FILES)
    Path(paths.FILE_INDEX).write_text(index)
    assert len(cluster_backup.run(FakeModule(params), programs())["warnings"]) == warnings


@pytest.mark.parametrize(
    ("emulated", "stored", "expected"),
    [
        ("36", "kubernetesVersion: v1.36.3", "v1.36.3"),
        ("36", "", "v1.36.0"),
        ("37", "kubernetesVersion: v1.36.3", "v1.37.3"),
    ],
)
def test_a_backup_has_the_emulated_version(params: dict[str, Any], emulated: str, stored: str, expected: str) -> None:
    served = json.dumps({"gitVersion": "v1.37.3", "emulationMinor": emulated})
    runner = programs(configuration=stored).on("--raw /version", Result(0, served))
    assert cluster_backup.run(FakeModule(params), runner)["manifest"]["versions"]["kubernetes"] == expected


def test_the_new_backup_stays_if_the_clock_is_behind(params: dict[str, Any]) -> None:
    os.makedirs(params["directory"])
    later = [f"kubernetes-2999010{day}T000000Z.tar" for day in (1, 2)]
    for name in later:
        Path(params["directory"], name).touch()
    assert cluster_backup.run(FakeModule(params), programs())["removed"] == later[:1]


def test_managed_external_etcd_needs_its_ca(
    params: dict[str, Any], etcd: SavedEtcd, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def warnings(**options: object) -> list[str]:
        module = FakeModule({**params, "host_archives": {}, "require_etcd_ca": True, **options})
        return cluster_backup.run(module, programs())["warnings"]

    monkeypatch.setattr(paths, "EXTERNAL_ETCD_PKI", str(tmp_path))
    etcd.credentials = etcd_client.Credentials(f"{tmp_path}/ca.crt", f"{tmp_path}/apiserver.crt")
    with pytest.raises(QuorumError, match="E2359"):
        warnings()
    assert not os.path.exists(params["directory"])
    assert len(warnings(require_etcd_ca=False)) == 1
    assert warnings(host_archives={"etcd1": "archive"}) == []
    etcd.credentials = etcd_client.Credentials("/etc/ssl/etcd/ssl/ca.pem")
    assert warnings() == []

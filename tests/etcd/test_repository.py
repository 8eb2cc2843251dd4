# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups of a real etcd member go through restic to real servers, and are restored from there."""

from __future__ import annotations

import gzip
import json
import shutil
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import (
    backups,
    monitoring,
    remote_backups,
    restic,
    scheduled_snapshot,
    sealed,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.modules import backup_repository, cluster_backup, cluster_restore
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner

from tests.etcd.cluster import RealEtcd, make_pki
from tests.etcd.test_snapshots import fill, keys, restore
from tests.support.servers import restic as servers

PASSPHRASE = "correct horse battery"


class ControlPlane:
    """A control plane in a directory. Only kubectl is faked."""

    def __init__(self, etcd: RealEtcd, directory: Path) -> None:
        self.etcd, self.directory, self.saved = etcd, directory, directory / "saved"
        self.common = {"cluster": "kubernetes", "etcdutl": str(etcd.binaries / "etcdutl")}
        self.runner = FakeRunner(SubprocessRunner()).on("/version", Result(0, '{"gitVersion": "v1.37.1"}'))
        self.runner.on("kubeadm-config", Result(0, json.dumps({"data": {"ClusterConfiguration": "kind: X"}})))
        self.etcd_key = etcd.directory / "ca.key"

    def etcd_ca(self, passphrase: str) -> str:
        return sealed.seal(self.runner, sealed.pack([str(self.etcd_key)]), passphrase)

    def back_up(self) -> str:
        params = {**self.common, "directory": str(self.saved), "keep": 0, "passphrase": PASSPHRASE}
        params |= {"api_server_manifest": paths.API_SERVER_MANIFEST, "request_timeout": 30}
        params["host_archives"] = {"etcd1": self.etcd_ca(PASSPHRASE)}
        return cluster_backup.run(FakeModule(params), self.runner)["path"]

    def run_timer(self, repository: str) -> None:
        options = {**self.common, "directory": self.saved, "keep": 9}
        for name, text in (("repository", repository), ("etcd-ca", self.etcd_ca(servers.PASSWORD))):
            options[name] = self.directory / f"{name}.json"
            options[name].write_text(text)
        options |= dict.fromkeys(("endpoint", "ca-cert", "client-cert", "client-key"), "")
        list(scheduled_snapshot.run(["--external", *(f"--{name}={one}" for name, one in options.items())], self.runner))

    def use(self, repository: str, **given: str) -> dict[str, Any]:
        params = {**self.common, "repository": repository, "passphrase": PASSPHRASE, "upload": "", "id": "", "dest": ""}
        return backup_repository.run(FakeModule(params | given), self.runner)

    def open(self, backup: Path, passphrase: str, **given: object) -> dict[str, Any]:
        params = dict.fromkeys(("snapshot", "ca_cert_hash", "etcd_ca", "encryption_config", "data_directory"), "")
        params |= {**self.common, "backup": str(backup), "passphrase": passphrase, "paths": [], "managed_files": True}
        params |= {"directory": str(self.directory / "opened"), "from_host_archive": False, "related_ca_hashes": []}
        params |= {"kubernetes_version": ""}
        return cluster_restore.run(FakeModule(params | given), self.runner)

    def restored_keys(self, opened: dict[str, Any]) -> list[str]:
        self.etcd.kill("a")
        restore(self.etcd, "a", Path(opened["snapshot"]), opened["manifest"]["snapshot"])
        self.etcd.start("a", state="new")
        self.etcd.settle()
        return keys(self.etcd)


@pytest.fixture
def host(binaries: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[ControlPlane]:
    for name in ("pki", "quorum"):
        (tmp_path / name).mkdir()
    monkeypatch.setattr(backups, "CA_CERTIFICATE", make_pki(tmp_path / "pki").ca.lstrip("/"))
    monkeypatch.setattr(backups, "PKI_DIRECTORIES", (str(tmp_path / "pki"),))
    for name, path in (("MANAGED_FILES", "quorum"), ("FILE_INDEX", "quorum/index"), ("API_SERVER_MANIFEST", "api")):
        monkeypatch.setattr(paths, name, str(tmp_path / path))
    monkeypatch.setattr(restic, "RETRY_SECONDS", 0.1)
    (tmp_path / "quorum" / "policy").write_text("canary")
    with RealEtcd(binaries, tmp_path) as etcd:
        etcd.form("a")
        fill(etcd, "canary", 3)
        tls = etcd.credentials
        flags = {"servers": etcd.endpoints[0], "cafile": tls.ca, "certfile": tls.cert, "keyfile": tls.key}
        (tmp_path / "api").write_text("".join(f"    - --etcd-{name}={value}\n" for name, value in flags.items()))
        yield ControlPlane(etcd, tmp_path)


@pytest.fixture
def quick_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    make_keys_quickly(monkeypatch)


def test_backup_of_format_1_is_restored(host: ControlPlane, tmp_path: Path) -> None:
    """cluster_backup wrote this file in format 1, from a member with the same three keys."""
    (tmp_path / "old.tar").write_bytes(gzip.decompress(Path(__file__).with_name("format-1.tar.gz").read_bytes()))
    expected = keys(host.etcd)
    fill(host.etcd, "later", 1)
    assert host.restored_keys(host.open(tmp_path / "old.tar", PASSPHRASE)) == expected


@pytest.mark.usefixtures("quick_keys")
@pytest.mark.parametrize(("server", "by_timer"), [(servers.rest, True), (servers.sftp, False)])
def test_the_password_alone_restores_everything(
    host: ControlPlane, tmp_path: Path, server: Any, by_timer: bool
) -> None:
    with server(tmp_path) as variables:
        repository, backup = servers.option(variables), host.back_up()
        assert host.use(repository, upload=backup)["warnings"] == []
        if by_timer:
            fill(host.etcd, "newer", 1)
            host.run_timer(repository)
        stored = [Path(backup), *(path for path in (tmp_path / "repository").rglob("*") if path.is_file())]
        assert [path for path in stored if b"canary" in path.read_bytes()] == []
        expected = keys(host.etcd)
        lost = {path: path.read_text() for path in (host.etcd_key, tmp_path / "pki/ca.key", tmp_path / "quorum/policy")}
        fill(host.etcd, "later", 1)
        for name in ("saved", "pki", "quorum"):
            shutil.rmtree(tmp_path / name)
        host.etcd_key.unlink()
        host.use(repository, id="latest", dest=str(tmp_path / "download"))
        status = monitoring.newest_upload(host.runner, Disk(), repository, "kubernetes", 60)
        assert 0 < time.time() - status["last"] < 600
        with pytest.raises(QuorumError, match="E2370"):
            host.use(repository, id="latest", cluster="other")
    host.open(tmp_path / "download", servers.PASSWORD, paths=[str(host.etcd_key)], from_host_archive=True)
    opened = host.open(tmp_path / "download", servers.PASSWORD, paths=[str(tmp_path / "pki")])
    assert {path: path.read_text() for path in lost} == lost
    assert host.restored_keys(opened) == expected
    assert "hunter2" not in " ".join(host.runner.lines())


@pytest.mark.usefixtures("quick_keys")
def test_retention_spares_other_kinds_and_clusters_and_survives_a_stale_lock(
    host: ControlPlane, tmp_path: Path
) -> None:
    with servers.rest(tmp_path) as variables:
        repository = servers.option(variables)
        host.use(repository, upload=host.back_up())
        for _run in range(2):
            host.run_timer(repository)
        manual, _outdated, scheduled = servers.uploads(variables)
        argv = [restic.BINARY, "--no-cache", "--repo", tmp_path / "repository", "backup", "--stdin"]
        with subprocess.Popen(argv, stdin=subprocess.PIPE, env={"RESTIC_PASSWORD": servers.PASSWORD}) as killed:
            while killed.poll() is None and not list(tmp_path.glob(f"repository/locks/{'?' * 64}")):
                time.sleep(0.1)
            killed.kill()
        host.run_timer(servers.option(variables, keep={"last": 2}))
        kept = servers.uploads(variables)
        assert kept[:-1] == [manual, scheduled]
        make_pki(tmp_path / "pki")  # a new cluster with the same name
        host.run_timer(servers.option(variables, keep={"last": 1}))
        assert servers.uploads(variables)[:-1] == kept
        assert any(" unlock " in line for line in host.runner.lines())


@pytest.mark.usefixtures("quick_keys")
def test_failures_keep_local_files(host: ControlPlane, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    backup = host.back_up()
    with servers.rest(tmp_path, append_only=True) as variables:
        repository = servers.option(variables)
        assert host.use(repository, upload=backup)["warnings"] == []
        with pytest.raises(QuorumError, match=r"E2367 .*wrong password"):
            host.use(servers.option(variables, password="another password"), upload=backup)
    monkeypatch.setattr(restic, "QUERY_SECONDS", 3)  # newer versions retry for minutes
    for attempt in (lambda: host.use(repository, upload=backup), lambda: host.run_timer(repository)):
        with pytest.raises(QuorumError, match="E2367") as raised:
            attempt()
        assert "hunter2" not in str(raised.value)
    assert [path.suffix for path in host.saved.iterdir()] == [".tar", ".tar"]
    assert monitoring.newest_upload(host.runner, Disk(), repository, "kubernetes", 3)["error"]


def test_the_new_upload_stays_if_the_clock_is_behind(tmp_path: Path) -> None:
    with servers.rest(tmp_path) as variables:
        repository = restic.Repository.from_json(servers.option(variables, keep={"last": 1}))
        client = restic.Restic(SubprocessRunner(), repository)
        client.initialize()
        for year in (2019, 2099, 2020):
            path = tmp_path / f"k8s-{year}0101T000000Z.tar"
            path.write_text("backup")
            options = ["--tag=quorum.kubernetes,cluster=k8s,ca=abc", f"--time={year}-01-01 00:00:00"]
            client.write(["backup", *options, str(path)], "E2368")
        remote_backups.apply_retention(client, "k8s", ["abc"])
        assert [time.gmtime(one.created).tm_year for one in remote_backups.entries(client, "k8s")] == [2020, 2099]

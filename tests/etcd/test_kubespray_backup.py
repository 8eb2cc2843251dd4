# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A backup of kubespray's layout has everything that a new host needs, at kubeadm's paths."""

from __future__ import annotations

import io
import os
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import (
    backup_file,
    backup_secrets,
    backups,
    sealed,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import kubespray
from ansible_collections.quorum.kubernetes.plugins.modules import cluster_backup, sealed_files
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_kubespray import MEMBER, NODE, disk_with

from tests.etcd.cluster import RealEtcd
from tests.etcd.test_repository import PASSPHRASE, ControlPlane


def test_the_backup_has_both_cas(etcd: RealEtcd, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    make_keys_quickly(monkeypatch)
    tls, key, manifest = etcd.credentials, (tmp_path / "ca.key").read_text(), tmp_path / "kube-apiserver.yaml"
    flags = {"servers": ",".join(etcd.endpoints), "cafile": tls.ca, "certfile": tls.cert, "keyfile": tls.key}
    manifest.write_text("".join(f"    - --etcd-{name}={value}\n" for name, value in flags.items()))
    files = {
        f"{kubespray.ETCD_PKI}/ca.pem": Path(tls.ca).read_text(),
        f"{kubespray.ETCD_PKI}/ca-key.pem": key,
        "/etc/kubernetes/ssl/ca.key": "cluster key",
        str(manifest): "--advertise-address=127.0.0.2",
    }
    disk = disk_with(tmp_path / "host", NODE | MEMBER | files)
    pki = disk.path(paths.PKI)
    os.symlink("ssl", pki)
    os.chown(pki, os.getuid() or 998, -1)
    monkeypatch.setattr(backups, "PKI_DIRECTORIES", (pki,))
    monkeypatch.setattr(paths, "API_SERVER_MANIFEST", str(manifest))
    for module in (backup_secrets, cluster_backup, sealed_files):
        monkeypatch.setattr(module, "Disk", lambda: disk)
    host = ControlPlane(etcd, tmp_path)
    (tmp_path / "parts").mkdir()

    secrets = backup_file.read(host.runner, host.back_up(), str(tmp_path / "parts"), "kubernetes", PASSPHRASE).secrets
    assert sealed.read_text(secrets, f"{pki[1:]}/ca.key") == "cluster key"
    assert sealed.read_text(secrets, "etc/kubernetes/pki/etcd/ca.key") == key
    with tarfile.open(fileobj=io.BytesIO(secrets)) as archive:
        assert {member.uid for member in archive} == {0}
    assert all("127.0.0.2" in line for line in host.runner.lines() if "kubectl" in line)

    external = sealed_files.run(["/etc/etcd/pki/ca.key"], PASSPHRASE, host.runner)
    assert external["paths"] == ["/etc/etcd/pki/ca.key"]
    assert sealed.read_text(sealed.unseal(host.runner, external["sealed"], PASSPHRASE), "etc/etcd/pki/ca.key") == key

    disk.remove(f"{kubespray.ETCD_PKI}/ca-key.pem")
    assert [len(backup_secrets.pack("", others)[1]) for others in ({}, {"etcd1": "archive"})] == [1, 0]

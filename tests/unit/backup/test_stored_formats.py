# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files in stored/ stand for the snapshots and backups that users have: never regenerate them.

Each was written by the commit that docs/stored-state.md names for its format. All have the same etcd database.
"""

from __future__ import annotations

import gzip
import hashlib
from pathlib import Path
from unittest.mock import ANY

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import (
    backup_file,
    backup_secrets,
    backups,
    encryption,
    sealed,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import temporary
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.plugins.module_utils._unmanaged import transfer

PASSPHRASE = "passphrase of the stored backups"
CA = "sha256:24321cc5197fa8a9468104d93b38596baabb574db97e46ff572b6c73d280f677"
ETCD_CA = "sha256:1d1f7d332e271ecd361ccfc40958755ed6a9fac7251068d42406944abc85e1bd"
ENCRYPTION_CONFIG = "/etc/kubernetes/quorum/encryption.yaml"
CONFIGURATION = "kind: ClusterConfiguration\n"
SNAPSHOT = {
    "cluster_id": "d1bd3db0a8dcb365",
    "compact_revision": -1,
    "etcd_version": "3.7.0",
    "hash": 3703155270,
    "keys": 3,
    "member": "a",
    "revision": 4,
    "sha256": "fdb5530de8689678c1989f7c7f3d15c7ee36032478ce62a01820ada642682fa1",
    "size": 20512,
    "storage_version": "3.7.0",
}
MANIFEST = {"cluster": "kubernetes", "created": "20270108T120000Z", "snapshot": SNAPSHOT}
VERSIONS = {"etcd": "3.7.0", "kubernetes": "v1.37.1"}
FORMAT_2_MANIFEST = {
    **MANIFEST,
    "format": "quorum.kubernetes backup 2",
    "versions": VERSIONS,
    "encryption_config": ENCRYPTION_CONFIG,
    "files": {"snapshot.encrypted": ANY},  # backup_file.read verifies the digest
}
SECRETS = {
    "etc/kubernetes/pki/ca.crt": CA,
    "etc/kubernetes/pki/ca.key": "the key in ca.key\n",
    "etc/kubernetes/pki/etcd/ca.crt": ETCD_CA,
    "etc/kubernetes/pki/etcd/ca.key": "the key in etcd/ca.key\n",
    "etc/kubernetes/quorum/encryption.yaml": "kind: EncryptionConfiguration\n",
    "manifest.json": ANY,  # backup_file.read compares it with the unencrypted one
}


@pytest.fixture(autouse=True)
def memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(temporary, "TMPFS_DIRECTORY", str(tmp_path / "memory"))


def stored(name: str, tmp_path: Path) -> tuple[str, str]:
    """The path of a stored file, and an empty directory for its parts."""
    (tmp_path / name).write_bytes(gzip.decompress((Path(__file__).with_name("stored") / f"{name}.gz").read_bytes()))
    (tmp_path / "parts").mkdir()
    return str(tmp_path / name), str(tmp_path / "parts")


def assert_database(path: Path) -> None:
    """etcd appends the digest of the database to a snapshot."""
    content = path.read_bytes()
    assert len(content) == SNAPSHOT["size"]
    assert hashlib.sha256(content[:-32]).digest() == content[-32:]
    assert hashlib.sha256(content).hexdigest() == SNAPSHOT["sha256"]


def open_backup(name: str, tmp_path: Path) -> backup_file.Backup:
    backup = backup_file.read(SubprocessRunner(), *stored(name, tmp_path), "kubernetes", PASSPHRASE)
    assert_database(Path(backup.snapshot))
    assert backup.configuration == CONFIGURATION
    assert backups.related_hashes(backup.secrets) == [CA]
    assert encryption.in_backup(backup.manifest, backup.secrets) == [ENCRYPTION_CONFIG]
    return backup


def contents(secrets: bytes) -> dict[str, str]:
    """The text of each file, or its hash if it is a certificate."""
    texts = {name: content.decode() for name, content in sealed.files(secrets).items()}
    return {name: x509.ca_cert_hash(text) if name.endswith(".crt") else text for name, text in texts.items()}


def test_snapshot_format_1(tmp_path: Path) -> None:
    path, parts = stored("snapshot-1.tar", tmp_path)
    backups.unbundle(path, parts, backups.SNAPSHOT_PARTS)
    text = backup_file.read_part(parts, backups.MANIFEST)
    manifest = backups.parse_manifest(text, "kubernetes", backups.SNAPSHOT_FORMAT)
    assert manifest == {**MANIFEST, "format": "quorum.kubernetes snapshot 1", "etcd_ca": ETCD_CA}
    assert_database(Path(parts, backups.SNAPSHOT))


def test_backup_format_1_without_the_field_encryption_config(tmp_path: Path) -> None:
    backup = open_backup("backup-1.tar", tmp_path)
    assert backup.manifest == {
        **MANIFEST,
        "format": "quorum.kubernetes backup 1",
        "versions": VERSIONS,
        "files": {"kubeadm.yaml": hashlib.sha256(CONFIGURATION.encode()).hexdigest()},
    }
    assert contents(backup.secrets) == {**SECRETS, "more/etcd1": ANY}
    of_etcd_host = sealed.unseal(SubprocessRunner(), sealed.read_text(backup.secrets, "more/etcd1"), PASSPHRASE)
    assert contents(of_etcd_host) == {"etc/etcd/pki/ca.key": "the key of external etcd\n"}


def test_backup_format_2(tmp_path: Path) -> None:
    backup = open_backup("backup-2.tar", tmp_path)
    assert backup.manifest == FORMAT_2_MANIFEST
    assert contents(backup.secrets) == {**SECRETS, "kubeadm.yaml": CONFIGURATION}
    assert backup_secrets.managed_files(backup.secrets) == [ENCRYPTION_CONFIG]
    assert backup_secrets.unmanaged_files(backup.secrets) == []


def test_backup_format_2_with_static_pods(tmp_path: Path) -> None:
    backup = open_backup("backup-2-static-pods.tar", tmp_path)
    assert backup.manifest == {**FORMAT_2_MANIFEST, "cas": [CA], "unmanaged": ["cp1"]}
    assert contents(backup.secrets) == {
        **SECRETS,
        "kubeadm.yaml": CONFIGURATION,
        "etc/kubernetes/audit.yaml": "kind: Policy\n",
        "etc/kubernetes/quorum/files.json": '{"/etc/kubernetes/audit.yaml": "fingerprint"}',
        "unmanaged/cp1": ANY,
    }
    managed = ["/etc/kubernetes/audit.yaml", ENCRYPTION_CONFIG, "/etc/kubernetes/quorum/files.json"]
    assert backup_secrets.managed_files(backup.secrets) == managed
    pod, file = "/etc/kubernetes/manifests/haproxy.yaml", "/etc/haproxy/haproxy.cfg"
    assert backup_secrets.unmanaged_files(backup.secrets) == [
        transfer.Export(
            transfer.Identity("cp1", "10.0.0.1", "cp1.example.com"),
            files={pod: "kind: Pod\n", file: "# eth0\n"},
            attributes={pod: [0o600, 0, 0], file: [0o640, 0, 99]},
            needs={pod: [file]},
            omitted={"/srv/large": "it is too large"},
            interfaces=["eth0"],
        )
    ]

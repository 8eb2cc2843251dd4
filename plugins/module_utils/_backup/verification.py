# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Unpack a backup or a snapshot, and verify that this cluster can restore it. `params` are cluster_restore's."""

from __future__ import annotations

import os
import tempfile

from .._core import versions
from .._core.advice import Route, Run, SetVariable, advise
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import Json, require
from .._core.runner import Runner
from .._distro import kubespray
from .._encryption import secret_encryption
from .._etcd import release as etcd_release
from .._etcd import snapshots
from .._host import files as host_files
from .._pki import x509
from . import backup_file, backup_keys, backups, sealed, snapshot_content

# The file from the option `snapshot` is unpacked under this name, next to the backup's own snapshot.
NEWER_SNAPSHOT = "later.db"


def unpack(params: Json, directory: str, runner: Runner) -> tuple[backups.Manifest, bytes, str]:
    """Return the manifest with the data's Kubernetes version, the decrypted secrets, and the snapshot's file name."""
    manifest, archive = open_backup(params, directory, runner)
    if not params["snapshot"]:
        return manifest, archive, backups.SNAPSHOT
    newer = open_snapshot(params, directory, archive, runner)
    manifest["created"], manifest["snapshot"] = newer["created"], newer["snapshot"]
    if params["kubernetes_version"] and (version := snapshot_content.summary(f"{directory}/{NEWER_SNAPSHOT}")[0]):
        manifest["versions"] = {**manifest.get("versions", {}), "kubernetes": version}
    refuse_downgrade(manifest.get("versions", {}).get("kubernetes", ""), params["kubernetes_version"])
    return manifest, archive, NEWER_SNAPSHOT


def open_backup(params: Json, directory: str, runner: Runner) -> tuple[backups.Manifest, bytes]:
    """Unpack and verify a backup. Return the manifest and the decrypted secrets."""
    if not params["backup"]:
        require(params, "snapshot")
        return {}, sealed.pack([])
    backup = backup_file.read(runner, params["backup"], directory, params["cluster"], params["passphrase"])
    manifest, archive = backup.manifest, backup.secrets
    backups.require_same_cluster(archive, params["ca_cert_hash"], params["related_ca_hashes"])
    kubespray.refuse_backup_from_before_adoption(Disk(), backup_file.read_part(directory, backups.CONFIGURATION))
    running_ca = host_files.read(params["etcd_ca"]).content if params["etcd_ca"] else None
    if running_ca:
        backups.require_same_etcd_ca("the running etcd", x509.ca_cert_hash(running_ca), etcd_ca_certificates(archive))
    if not params["snapshot"]:  # first, because an outdated kube_version also selects an etcdutl that is too old
        refuse_downgrade(manifest.get("versions", {}).get("kubernetes", ""), params["kubernetes_version"])
    verify_snapshot(params, os.path.join(directory, backups.SNAPSHOT), manifest["snapshot"], runner)
    return manifest, archive


def open_snapshot(params: Json, directory: str, archive: bytes, runner: Runner) -> backups.Manifest:
    """Unpack and verify a snapshot file. Return its manifest."""
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        backups.unbundle(params["snapshot"], scratch, backups.SNAPSHOT_PARTS)
        text = backup_file.read_part(scratch, backups.MANIFEST)
        manifest = backups.parse_manifest(text, params["cluster"], backups.SNAPSHOT_FORMAT)
        related, database = params["related_ca_hashes"], os.path.join(scratch, backups.SNAPSHOT)
        if params["backup"]:
            known = [*etcd_ca_certificates(archive), *backups.related_cas(archive)]
            backups.require_same_etcd_ca("the snapshot", manifest.get("etcd_ca"), known)
        verify_snapshot(params, database, manifest["snapshot"], runner)
        if params["backup"]:
            lacks_key = params["control_plane"] and not Disk().has_content(secret_encryption.PATH)
            backup_keys.require_keys_of_snapshot(database, archive, related, is_complete=lacks_key)
        elif params["keys_since"]:
            backup_keys.require_keys_on_host(Disk(), database, manifest, related, params["keys_since"])
        elif params.get("keys_unused"):
            backup_keys.require_own_snapshot(Disk(), manifest, related)
        os.replace(database, os.path.join(directory, NEWER_SNAPSHOT))
    return manifest


def etcd_ca_certificates(archive: bytes) -> list[str]:
    """The etcd CA certificates among the secrets of a backup."""
    return [pem for pem in (sealed.read_text(archive, name) for name in backups.ETCD_CA_CERTIFICATES) if pem]


def verify_snapshot(params: Json, path: str, info: snapshots.SnapshotInfo, runner: Runner) -> None:
    """Raise QuorumError if the snapshot does not match its metadata, or cannot be restored here."""
    etcdutl = snapshots.EtcdUtl(runner, params["etcdutl"])
    etcdutl_version = etcd_release.installed_version(runner, params["etcdutl"])
    snapshots.verify(etcdutl, path, snapshots.expected_values(info), etcdutl_version)
    if params["data_directory"]:
        refuse_mounts_below(Disk(), params["data_directory"])
        size = os.path.getsize(path)
        operation = f"restoring {size // snapshots.MIB} MiB of etcd data"
        snapshots.require_free_space(operation, params["data_directory"], snapshots.space_needed(size, copies=1))


def refuse_downgrade(of_data: str, of_hosts: str) -> None:
    """Raise QuorumError if the data is of a newer minor version, whose objects an older API server may not decode."""
    saved, serving = versions.parse(of_data), versions.parse(of_hosts)
    if saved and serving and saved[:2] > serving[:2]:
        version = SetVariable("kube_version", str(saved))
        fix = advise(
            Route(version, when="on new control planes"),
            Route(version, Run("upgrade"), when="if the cluster is running"),
            Route(
                Run("reset", {"kube_reset_keep_snapshots": "true"}), version, when="if it is down and you have a backup"
            ),
        )
        raise QuorumError("E2987", f"the data is from Kubernetes {saved}, but the hosts would run {serving}", fix)


def refuse_mounts_below(disk: Disk, directory: str) -> None:
    """Raise QuorumError if there is a mount point inside the data directory."""
    mounted = disk.mounted_below(directory)
    if mounted:
        raise QuorumError(
            "E2358",
            f"{mounted[0]} is mounted inside the etcd data directory and would hide the restored data after a reboot",
            f"unmount it, remove it from /etc/fstab, and run again; a mount at {directory} itself is supported",
        )

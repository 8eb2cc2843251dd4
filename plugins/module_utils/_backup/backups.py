# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of backups and snapshots: names, parts and manifests. backup_file.py encrypts and decrypts backups.

A scheduled snapshot file has only a snapshot and a manifest, because etcd hosts do not have the passphrase.
"""

from __future__ import annotations

import contextlib
import errno
import json
import os
import re
import shutil
import tarfile
import tempfile
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import TypedDict

from .._core import paths
from .._core.disk import Disk, private_opener
from .._core.errors import QuorumError
from .._etcd.snapshots import SnapshotInfo
from .._pki import authorities, x509
from . import sealed

FORMAT_1 = "quorum.kubernetes backup 1"
FORMAT_2 = "quorum.kubernetes backup 2"
SNAPSHOT_FORMAT = "quorum.kubernetes snapshot 1"

MANIFEST = "manifest.json"
SNAPSHOT = "snapshot.db"
ENCRYPTED_SNAPSHOT = "snapshot.encrypted"
SEALED = "secrets.sealed"
CONFIGURATION = "kubeadm.yaml"

PARTS = {FORMAT_1: (MANIFEST, CONFIGURATION, SEALED, SNAPSHOT), FORMAT_2: (MANIFEST, SEALED, ENCRYPTED_SNAPSHOT)}
SNAPSHOT_PARTS = (MANIFEST, SNAPSHOT)

_CHECK_FILE = "use a complete, unmodified file written by backup.yml or by the snapshot timer"
USE_ANOTHER_BACKUP = "use another backup, or restore it with the collection version that created it"

# The cluster's PKI, and the client PKI of external etcd.
PKI_DIRECTORIES: tuple[str, ...] = (paths.PKI, paths.EXTERNAL_ETCD_PKI)

# File names in the encrypted archive: the cluster CA, and the CA of stacked or external etcd.
CA_CERTIFICATE = paths.CA_CERTIFICATE.lstrip("/")
ETCD_CA_CERTIFICATES = tuple(f"{pki}/ca.crt".lstrip("/") for pki in (paths.STACKED_ETCD_PKI, paths.EXTERNAL_ETCD_PKI))

# Prefix of the encrypted archives from other hosts.
OTHER_HOSTS = "more/"
UNMANAGED = "unmanaged/"  # followed by a node name; see `transfer.Export`

TIME_FORMAT = "%Y%m%dT%H%M%SZ"
# Where the timer, upgrade.yml and remove_node.yml save snapshots, in kube_backup_directory.
_SNAPSHOT_DIRECTORIES = ("", "upgrades", "removals")

# Cluster name and UTC time. A snapshot's name also has the member, because every etcd host takes snapshots.
BACKUP_NAME = re.compile(r"^(?P<cluster>.+)-\d{8}T\d{6}Z\.tar$")
SNAPSHOT_NAME = re.compile(r"^(?P<cluster>.+)-(?P<created>\d{8}T\d{6}Z)-.+\.snapshot\.tar$")


class Manifest(TypedDict, total=False):
    """The content of manifest.json. ``etcd_ca`` is set only in snapshot files.

    ``cas`` (see `related_hashes`), ``versions``, ``files`` and ``encryption_config`` are set only in backups.
    ``unmanaged`` lists the nodes whose static pods and files a backup has, if there are any.
    """

    format: str
    cluster: str
    created: str
    snapshot: SnapshotInfo
    etcd_ca: str
    cas: list[str]
    versions: dict[str, str]
    files: dict[str, str]
    encryption_config: str
    unmanaged: list[str]


def now() -> str:
    """The timestamp for file names and manifests, in UTC: 20261129T013000Z."""
    return time.strftime(TIME_FORMAT, time.gmtime())


def snapshot_name(cluster: str, timestamp: str, member: str) -> str:
    """The name of a snapshot file."""
    return f"{cluster}-{timestamp}-{member}.snapshot.tar"


def outdated(
    names: Sequence[str], cluster: str, keep: int, pattern: re.Pattern[str] = BACKUP_NAME, written: str = ""
) -> list[str]:
    """This cluster's files that match ``pattern``, except the ``keep`` newest. Returns none if ``keep`` is 0.

    The file that was just ``written`` is the newest whatever its name says, because the clock may be behind.
    """
    ordered = sorted(oldest_first(names, cluster, pattern), key=lambda name: name == os.path.basename(written))
    return ordered[:-keep] if keep > 0 else []


def oldest_first(names: Sequence[str], cluster: str, pattern: re.Pattern[str]) -> list[str]:
    """This cluster's files that match ``pattern``."""
    return sorted(name for name in names for match in [pattern.match(name)] if match and match["cluster"] == cluster)


def prune(
    directory: str,
    cluster: str,
    keep: int,
    pattern: re.Pattern[str] = BACKUP_NAME,
    written: str = "",
    *,
    among: Sequence[str],
) -> list[str]:
    """Delete the files that `outdated` selects among the `own_files`, and return their names."""
    names = outdated(among, cluster, keep, pattern, written)
    for name in names:
        os.unlink(os.path.join(directory, name))
    return names


def own_files(directory: str, own: authorities.State, unseal: Callable[[str], bytes] | None = None) -> list[str]:
    """The archives in a directory, except those of a cluster with other CAs. Cluster names are often not unique.

    If a manifest lacks `cas`, the CA is only in the encrypted part, for which `unseal` is needed.
    """
    names = (name for name in Disk().names(directory) if name.endswith(".tar"))
    return [name for name in names if not _is_foreign(os.path.join(directory, name), own, unseal)]


def own_snapshots(directory: str, cluster: str, etcd_cas: Sequence[str]) -> list[tuple[str, str]]:
    """The time and path of each snapshot of a cluster, oldest first. Its name decides only if no CA is known."""
    own = authorities.State(etcd=etcd_cas)
    return sorted(
        (match["created"], os.path.join(parent, match[0]))
        for parent in (os.path.join(directory, name) for name in _SNAPSHOT_DIRECTORIES)
        for match in map(SNAPSHOT_NAME.match, own_files(parent, own))
        if match and (etcd_cas or match["cluster"] == cluster)
    )


def _is_foreign(path: str, own: authorities.State, unseal: Callable[[str], bytes] | None) -> bool:
    try:
        manifest: Manifest = json.loads(_archived_text(path, MANIFEST))
        if "etcd_ca" in manifest:
            return bool(own.etcd) and manifest["etcd_ca"] not in (*own.etcd, *own.related)
        if "ca" not in own.hashes:
            return False
        cas = manifest.get("cas") or (related_hashes(unseal(_archived_text(path, SEALED))) if unseal else own.related)
    except (QuorumError, OSError):  # another passphrase or owner, so it may well be another cluster's
        return True
    except (tarfile.TarError, EOFError, AttributeError, KeyError, TypeError, ValueError):  # no cluster can restore it
        return False
    return set(cas).isdisjoint(own.related)


def _archived_text(path: str, name: str) -> str:
    with tarfile.open(path, mode="r:") as archive:
        file = archive.extractfile(name)
        return file.read().decode() if file else ""


def is_in_pki(path: str) -> bool:
    """Whether a file is in one of the PKI directories."""
    return path.startswith(tuple(f"{directory}/" for directory in PKI_DIRECTORIES))


def format_of(names: Collection[str]) -> str:
    """Detect a backup's format from the names of its files. The list is incomplete if the archive is truncated."""
    return FORMAT_1 if CONFIGURATION in names else FORMAT_2


def parse_manifest(text: str, cluster: str, expected_format: str) -> Manifest:
    """Parse a manifest. Raises QuorumError if it is corrupt, has another format, or belongs to another cluster."""
    try:
        manifest: Manifest = json.loads(text)
        actual_format, name, _digest = manifest["format"], manifest["cluster"], manifest["snapshot"]["sha256"]
    except (ValueError, KeyError, TypeError) as error:
        raise QuorumError("E2353", "the backup's manifest is corrupt", "use another backup") from error
    if actual_format != expected_format:
        raise QuorumError("E2353", f"the backup has the unsupported format {actual_format!r}", USE_ANOTHER_BACKUP)
    if name != cluster:
        raise QuorumError(
            "E2354",
            f"the backup belongs to the cluster {name}, not to {cluster}",
            "use a backup of this cluster, or correct kube_cluster_name",
        )
    return manifest


def was_rotating(secrets: bytes) -> bool:
    """Whether the backup with these secrets was taken during a key rotation."""
    return paths.ROTATION.lstrip("/") in sealed.names(secrets)


def related_cas(secrets: bytes) -> list[str]:
    """The certificates that identify a backup's cluster: its CA, the counterpart in a rotation, and retired CAs."""
    current = x509.certificates(sealed.read_text(secrets, CA_CERTIFICATE))[: None if was_rotating(secrets) else 1]
    return [*current, *x509.certificates(sealed.read_text(secrets, paths.RETIRED_AUTHORITIES.lstrip("/")))]


def related_hashes(secrets: bytes) -> list[str]:
    return x509.ca_cert_hashes("".join(related_cas(secrets)))


def require_same_cluster(secrets: bytes, ca_cert_hash: str, related: Collection[str]) -> None:
    """Raise QuorumError unless one of backup and cluster has used the other's CA. Cluster names are often not unique.

    `related` are the hashes of the cluster's retired CAs.
    """
    if not ca_cert_hash or ca_cert_hash in related_hashes(secrets):
        return
    if x509.ca_cert_hash(sealed.read_text(secrets, CA_CERTIFICATE)) not in related:
        problem = "the backup belongs to another cluster with the same name: its CA differs from this cluster's CA"
        raise QuorumError("E2354", problem, "use a backup of this cluster that was taken after its CA was created")


def require_same_etcd_ca(source: str, etcd_ca: str | None, pems: Sequence[str]) -> None:
    """Raise QuorumError unless ``etcd_ca`` is the hash of one of the backup's CAs (``pems``)."""
    if etcd_ca not in x509.ca_cert_hashes("".join(pems)):
        problem = f"the backup and {source} belong to different etcd clusters: their etcd CAs differ"
        raise QuorumError("E2354", problem, "use a backup of this cluster that was taken after its etcd CA was created")


@contextlib.contextmanager
def assemble(path: str, parts: Sequence[str], prefix: str) -> Iterator[dict[str, str]]:
    """Yield a temporary path for each part. Then archive the parts and atomically move the archive to ``path``."""
    with tempfile.TemporaryDirectory(prefix=prefix, dir=os.path.dirname(path)) as scratch:
        files = {part: os.path.join(scratch, part) for part in parts}
        yield files
        archive = os.path.join(scratch, os.path.basename(path))
        bundle(archive, files)
        os.replace(archive, path)


def bundle(path: str, files: Mapping[str, str]) -> None:
    """Write a tar file with mode 0600. ``files`` maps names in the archive to paths on disk."""
    with open(path, "wb", opener=private_opener) as stream:
        with tarfile.open(fileobj=stream, mode="w") as archive:
            for name, source in files.items():
                archive.add(source, arcname=name)
        stream.flush()
        os.fsync(stream.fileno())


def unbundle(path: str, directory: str, parts: Sequence[str] = ()) -> None:
    """Unpack an archive into ``directory``.

    Raises QuorumError unless it contains exactly the expected files, which default to those of a backup.
    """
    try:
        with tarfile.open(path, mode="r:") as archive:
            members = {member.name: member for member in archive.getmembers()}
            parts = parts or PARTS[format_of(members)]
            if set(members) == set(SNAPSHOT_PARTS) != set(parts):
                fix = "pass it as kube_restore_snapshot instead of kube_restore_backup"
                raise QuorumError("E2355", f"{path} is only a snapshot, not a backup", fix)
            if set(members) != set(parts) or not all(member.isfile() for member in members.values()):
                contents = (
                    f"expected the files {', '.join(sorted(parts))}; found {', '.join(sorted(members)) or 'none'}"
                )
                raise QuorumError("E2355", f"{path} is truncated or has the wrong format: {contents}", _CHECK_FILE)
            for name in sorted(parts):
                _extract(archive, members[name], os.path.join(directory, name))
    except (tarfile.TarError, OSError, EOFError) as error:
        if isinstance(error, OSError) and error.errno == errno.ENOSPC:
            raise QuorumError("E2346", f"not enough space in {directory} to unpack {path}", "free up space") from error
        raise QuorumError(
            "E2355", f"{path} cannot be read as a backup or snapshot archive: {error}", _CHECK_FILE
        ) from error


def _extract(archive: tarfile.TarFile, member: tarfile.TarInfo, path: str) -> None:
    source = archive.extractfile(member)
    with open(path, "wb", opener=private_opener) as target:
        if source:
            shutil.copyfileobj(source, target)
    if os.path.getsize(path) != member.size:
        raise QuorumError("E2355", f"{member.name} in the backup is truncated", _CHECK_FILE)

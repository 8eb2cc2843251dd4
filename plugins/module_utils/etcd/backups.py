# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups of a cluster: a tar file with a verified snapshot, the sealed PKI, kubeadm's configuration and a manifest.

The plain manifest is for people. The sealed part has the same manifest, which nobody can change without the passphrase.
That one counts. It contains the digests of all other files.

The timer on a host of etcd saves only a snapshot and a manifest, because that host has no passphrase.
"""

from __future__ import annotations

import errno
import hashlib
import json
import os
import re
import shutil
import tarfile
from collections.abc import Mapping, Sequence
from typing import Any

from ..core.disk import private
from ..core.errors import QuorumError
from ..host import x509

FORMAT = "quorum.kubernetes backup 1"
SNAPSHOT_FORMAT = "quorum.kubernetes snapshot 1"

MANIFEST = "manifest.json"
SNAPSHOT = "snapshot.db"
SEALED = "secrets.sealed"
CONFIGURATION = "kubeadm.yaml"

PARTS = (MANIFEST, CONFIGURATION, SEALED, SNAPSHOT)
SNAPSHOT_PARTS = (MANIFEST, SNAPSHOT)

ANOTHER = "use another backup, or the version of this collection that made this one"  # for a bad one

# The cluster's PKI, and the client PKI of external etcd.
PKI_DIRECTORIES: tuple[str, ...] = ("/etc/kubernetes/pki", "/etc/etcd/pki")

# In the sealed part: the CA of the cluster, and that of stacked or external etcd.
CA_CERTIFICATE = "etc/kubernetes/pki/ca.crt"
ETCD_CA_CERTIFICATES = ("etc/kubernetes/pki/etcd/ca.crt", "etc/etcd/pki/ca.crt")

# Prefix of the sealed texts of other hosts.
MORE = "more/"

# Cluster and time in UTC. Names of snapshots contain the member too, because many hosts save them.
BACKUP_NAME = re.compile(r"^(?P<cluster>.+)-\d{8}T\d{6}Z\.tar$")
SNAPSHOT_NAME = re.compile(r"^(?P<cluster>.+)-\d{8}T\d{6}Z-.+\.snapshot\.tar$")


def file_name(cluster: str, timestamp: str) -> str:
    """The name of a backup file; ``timestamp`` is UTC as 20261129T013000Z."""
    return f"{cluster}-{timestamp}.tar"


def snapshot_name(cluster: str, timestamp: str, member: str) -> str:
    """The name of a snapshot file."""
    return f"{cluster}-{timestamp}-{member}.snapshot.tar"


def outdated(names: Sequence[str], cluster: str, keep: int, pattern: re.Pattern[str] = BACKUP_NAME) -> list[str]:
    """Backups of this cluster (or snapshots, with SNAPSHOT_NAME) beyond the ``keep`` newest. 0 keeps all."""
    own = sorted(name for name in names for hit in [pattern.match(name)] if hit and hit["cluster"] == cluster)
    return own[:-keep] if keep > 0 else []


def is_in_pki(path: str) -> bool:
    """Whether a file lies in one of the PKI directories."""
    return path.startswith(tuple(f"{directory}/" for directory in PKI_DIRECTORIES))


def secret_paths(encryption_config: str) -> list[str]:
    """What a new control plane needs from the old one: the PKI, etcd's client PKI, the keys that encrypt Secrets."""
    return [*PKI_DIRECTORIES, *([encryption_config] if encryption_config and not is_in_pki(encryption_config) else [])]


def make_manifest(
    kind: str, cluster: str, timestamp: str, snapshot: Mapping[str, Any], **more: object
) -> dict[str, Any]:
    """Describe a backup (``kind`` is FORMAT) or a snapshot file (SNAPSHOT_FORMAT)."""
    return {"format": kind, "cluster": cluster, "created": timestamp, "snapshot": dict(snapshot), **more}


def parse_manifest(text: str, cluster: str, wanted_format: str = FORMAT) -> dict[str, Any]:
    """Read a manifest. Raises QuorumError if it is damaged, of another format, or of another cluster."""
    try:
        manifest = json.loads(text)
        seen = (manifest["format"], manifest["cluster"], manifest["snapshot"]["sha256"])
    except (ValueError, KeyError, TypeError) as error:
        raise QuorumError("E2353", "the manifest of the backup is damaged", ANOTHER) from error
    if seen[0] != wanted_format:
        raise QuorumError("E2353", f"the backup has the format {seen[0]!r}, which this version does not know", ANOTHER)
    if seen[1] != cluster:
        raise QuorumError("E2354", f"the backup is of the cluster {seen[1]}, not of {cluster}")
    return dict(manifest)


def refuse_other_ca(pem: str, ca_cert_hash: str) -> None:
    """Raise QuorumError if the running cluster has another CA. The name is no proof: most clusters have the same."""
    if ca_cert_hash and x509.ca_cert_hash(pem) != ca_cert_hash:
        raise QuorumError(
            "E2354",
            "the backup is of another cluster of the same name: its CA is not the one of this cluster",
            "Use a backup of this cluster that is newer than its CA.",
        )


def refuse_other_etcd(what: str, etcd_ca: object, pems: Sequence[str]) -> None:
    """Raise QuorumError unless ``etcd_ca`` is the hash of one of the backup's CAs (``pems``)."""
    if etcd_ca not in [x509.ca_cert_hash(pem) for pem in pems]:
        raise QuorumError(
            "E2354",
            f"the backup is of another etcd than {what}: the CAs are not the same",
            "Use a backup of this cluster that is newer than etcd's CA.",
        )


def text_digest(text: str) -> str:
    """SHA-256 of a text, hexadecimal."""
    return hashlib.sha256(text.encode()).hexdigest()


def bundle(path: str, files: Mapping[str, str]) -> None:
    """Write a tar of files (name in it to path on disk) that only root may read."""
    with open(path, "wb", opener=private) as stream:
        with tarfile.open(fileobj=stream, mode="w") as archive:
            for name, source in files.items():
                archive.add(source, arcname=name)
        stream.flush()
        os.fsync(stream.fileno())


def unbundle(path: str, directory: str, wanted: Sequence[str] = PARTS) -> None:
    """Unpack a backup into ``directory``. Raises QuorumError unless it has exactly the wanted files."""
    try:
        with tarfile.open(path, mode="r:") as archive:
            members = {member.name: member for member in archive.getmembers()}
            if set(members) == set(SNAPSHOT_PARTS) != set(wanted):
                fix = "Use it as the snapshot, together with an earlier backup of the cluster."
                raise QuorumError("E2355", f"{path} is only a snapshot, not a backup", fix)
            if set(members) != set(wanted) or not all(member.isfile() for member in members.values()):
                raise QuorumError("E2355", f"{path} is not a backup, or it is truncated: it holds {sorted(members)}")
            for name in sorted(wanted):
                _extract(archive, members[name], os.path.join(directory, name))
    except (tarfile.TarError, OSError, EOFError) as error:
        if isinstance(error, OSError) and error.errno == errno.ENOSPC:
            raise QuorumError("E2346", f"{directory} has no room for what is in {path}", "Make room.") from error
        raise QuorumError("E2355", f"{path} is not a backup, or it is truncated: {error}") from error


def _extract(archive: tarfile.TarFile, member: tarfile.TarInfo, path: str) -> None:
    source = archive.extractfile(member)
    with open(path, "wb", opener=private) as target:
        if source:
            shutil.copyfileobj(source, target)
    if os.path.getsize(path) != member.size:
        raise QuorumError("E2355", f"{member.name} in the backup is truncated")

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups in a restic repository. Each restic snapshot contains one complete backup (format 1, see backup_file.py).

The backup's passphrase is the repository password, so a restore needs no other secret.
"""

from __future__ import annotations

import calendar
import json
import os
import re
import tempfile
import time
from collections.abc import Sequence
from typing import NamedTuple, TypedDict

from .._core.errors import QuorumError
from .._pki import x509
from . import backup_file, backups, restic, sealed
from .restic import Restic

MANUAL, SCHEDULED = "backup", "scheduled"
LATEST = "latest"
SKEW_SECONDS = 60  # between hosts that upload at the same time

_CREATED = re.compile(r"(?:-(?P<version>v?\d+\.\d+\.\d+))?-(?P<created>\d{8}T\d{6}Z)\.tar$")


class _Snapshot(TypedDict):
    id: str
    hostname: str
    paths: list[str]
    tags: list[str]


class Entry(NamedTuple):
    """A backup in the repository. `created` is in epoch seconds, and `id` is that of the restic snapshot."""

    created: int
    id: str
    kind: str
    host: str
    path: str
    ca: str = ""  # see `_ca_tag`
    version: str = ""  # of Kubernetes

    def describe(self, now: float) -> str:
        created = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(self.created))
        age = f"{(now - self.created) / 3600:.1f} h old"
        version = f"Kubernetes {self.version or 'unknown'}"
        return f"{self.id[:8]}  {created}  {age}  {version}  {self.kind} from {self.host}  {self.ca}".rstrip()


def upload(client: Restic, backup: backup_file.Backup, kind: str) -> None:
    """Upload a backup whose snapshot is in a scratch directory."""
    cluster, created = backup.manifest["cluster"], backup.manifest["created"]
    # The version is not a tag, because retention is applied per set of tags.
    version = backup.manifest.get("versions", {}).get("kubernetes", "")
    path = os.path.join(os.path.dirname(backup.snapshot), f"{cluster}-{f'{version}-' if version else ''}{created}.tar")
    backup_file.write(client.runner, backup, path, client.repository.password, backups.FORMAT_1)
    client.write(["backup", "--force", f"--tag={_tags(cluster)},{kind},{_ca_tag(client, backup)}", path], "E2368")


def apply_retention(client: Restic, cluster: str, cas: Sequence[str]) -> bool:
    """Delete this cluster's backups that the retention policy does not keep. False if the repository is in use.

    `cas` are the hashes of its CAs: another cluster of the same name may have another policy.
    Pruning needs an exclusive lock. A host that is still uploading applies the same policy when it has finished.
    """
    policy = client.repository.retention_flags()
    if policy and any(
        one.created > time.time() + SKEW_SECONDS for one in entries(client, cluster, restic.TRANSFER_SECONDS)
    ):
        # The clock is behind, so the new upload counts as old.
        # restic measures this period from the newest snapshot that is not in the future.
        policy.append("--keep-within=1h")
    own = [f"--tag={_tags(cluster)},{_tag_of(one)}" for one in cas]
    arguments = ["forget", "--prune", *own, "--group-by=tags", *policy]
    fix = "the upload succeeded; if the server is append-only, set kube_backup_repository_keep to {}"
    return not (policy and own) or client.write_unless_locked(arguments, "E2369", fix)


def entries(client: Restic, cluster: str, timeout: float = restic.QUERY_SECONDS) -> list[Entry]:
    """The cluster's backups, oldest first."""
    found = []
    for one in _snapshots(client, cluster, timeout):
        if match := _CREATED.search(one["paths"][0]):
            created = calendar.timegm(time.strptime(match["created"], "%Y%m%dT%H%M%SZ"))
            kind = SCHEDULED if SCHEDULED in one["tags"] else MANUAL
            ca = next((tag for tag in one["tags"] if tag.startswith("ca=")), "")
            host, version = one.get("hostname", ""), match["version"] or ""
            found.append(Entry(created, one["id"], kind, host, one["paths"][0], ca, version))
    return sorted(found)


def with_ca(available: Sequence[Entry], cas: Sequence[str]) -> list[Entry]:
    """The backups of the cluster that has used these CAs."""
    return [one for one in available if one.ca in map(_tag_of, cas)]


def select(available: Sequence[Entry], wanted: str, cas: Sequence[str] = ()) -> Entry:
    """The newest backup of the cluster with these CAs, or the only one whose ID starts with `wanted`.

    The hosts may be new, or not know the CA in the tag. cluster_restore then compares all CAs in the backup.
    """
    if wanted == LATEST and (own := with_ca(available, cas)):
        return own[-1]
    if wanted == LATEST and len({one.ca for one in available}) > 1:
        problem = "several clusters of this name have backups in the repository, and no host has one of their CAs"
        raise QuorumError("E2370", problem, "run restore.yml --tags list, and choose an ID")
    matching = available[-1:] if wanted == LATEST else [one for one in available if one.id.startswith(wanted)]
    if not available:
        fix = "check kube_cluster_name and kube_backup_repository"
        raise QuorumError("E2370", "the repository has no backups of this cluster", fix)
    if len(matching) != 1:
        problem = f"{'more than one' if matching else 'no'} backup has an ID that starts with {wanted!r}"
        raise QuorumError("E2370", problem, "run restore.yml --tags list, and choose an ID")
    return matching[0]


def download(client: Restic, entry: Entry, path: str) -> None:
    """Save a backup as `path`, in an existing directory."""
    with tempfile.TemporaryDirectory(prefix=backup_file.SCRATCH, dir=os.path.dirname(path)) as scratch:
        client.read(["restore", entry.id, f"--target={scratch}"], restic.TRANSFER_SECONDS)
        os.replace(scratch + os.path.normpath(f"/{entry.path}"), path)


def _ca_tag(client: Restic, backup: backup_file.Backup) -> str:
    """The tag that separates clusters of the same name, because retention is applied per set of tags.

    A cluster keeps its tag after a CA rotation. Otherwise the backups with its old keys would never expire.
    """
    current = x509.ca_cert_hash(sealed.read_text(backup.secrets, backups.CA_CERTIFICATE))
    own = {_tag_of(one) for one in backups.related_hashes(backup.secrets)}
    existing = _snapshots(client, backup.manifest["cluster"], restic.TRANSFER_SECONDS) if len(own) > 1 else []
    return next((tag for one in existing for tag in one["tags"] if tag in own), _tag_of(current))


def _snapshots(client: Restic, cluster: str, timeout: float) -> list[_Snapshot]:
    return json.loads(client.read(["snapshots", "--json", f"--tag={_tags(cluster)}"], timeout)) or []


def _tag_of(ca_hash: str) -> str:
    return f"ca={ca_hash[-12:]}"


def _tags(cluster: str) -> str:
    return f"quorum.kubernetes,cluster={cluster}"

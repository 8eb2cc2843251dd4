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

_CREATED = re.compile(r"-(\d{8}T\d{6}Z)\.tar$")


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

    def describe(self, now: float) -> str:
        created = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(self.created))
        return f"{self.id[:8]}  {created}  {(now - self.created) / 3600:.1f} h old  {self.kind} from {self.host}"


def upload(client: Restic, backup: backup_file.Backup, kind: str) -> None:
    """Upload a backup whose snapshot is in a scratch directory."""
    cluster, created = backup.manifest["cluster"], backup.manifest["created"]
    path = os.path.join(os.path.dirname(backup.snapshot), f"{cluster}-{created}.tar")
    backup_file.write(client.runner, backup, path, client.repository.password, backups.FORMAT_1)
    client.write(["backup", "--force", f"--tag={_tags(cluster)},{kind},{_ca_tag(client, backup)}", path], "E2368")


def apply_retention(client: Restic, cluster: str) -> bool:
    """Delete this cluster's backups that the retention policy does not keep. False if the repository is in use.

    Pruning needs an exclusive lock. A host that is still uploading applies the same policy when it has finished.
    """
    policy = client.repository.retention_flags()
    if policy and any(
        one.created > time.time() + SKEW_SECONDS for one in entries(client, cluster, restic.TRANSFER_SECONDS)
    ):
        # The clock is behind, so the new upload counts as old.
        # restic measures this period from the newest snapshot that is not in the future.
        policy.append("--keep-within=1h")
    arguments = ["forget", "--prune", f"--tag={_tags(cluster)}", "--group-by=tags", *policy]
    fix = "the upload succeeded; if the server is append-only, set kube_backup_repository_keep to {}"
    return not policy or client.write_unless_locked(arguments, "E2369", fix)


def entries(client: Restic, cluster: str, timeout: float = restic.QUERY_SECONDS) -> list[Entry]:
    """The cluster's backups, oldest first."""
    found = []
    for one in _snapshots(client, cluster, timeout):
        if match := _CREATED.search(one["paths"][0]):
            created = calendar.timegm(time.strptime(match[1], "%Y%m%dT%H%M%SZ"))
            kind = SCHEDULED if SCHEDULED in one["tags"] else MANUAL
            found.append(Entry(created, one["id"], kind, one.get("hostname", ""), one["paths"][0]))
    return sorted(found)


def select(available: Sequence[Entry], wanted: str) -> Entry:
    """The newest backup, or the only one whose ID starts with `wanted`."""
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
    own = {f"ca={one[-12:]}" for one in backups.related_hashes(backup.secrets)}
    existing = _snapshots(client, backup.manifest["cluster"], restic.TRANSFER_SECONDS) if len(own) > 1 else []
    return next((tag for one in existing for tag in one["tags"] if tag in own), f"ca={current[-12:]}")


def _snapshots(client: Restic, cluster: str, timeout: float) -> list[_Snapshot]:
    return json.loads(client.read(["snapshots", "--json", f"--tag={_tags(cluster)}"], timeout)) or []


def _tags(cluster: str) -> str:
    return f"quorum.kubernetes,cluster={cluster}"

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take and verify a snapshot of an etcd member, and prune old ones. Runs from a systemd timer and before upgrades.

etcd hosts do not have the backup passphrase, so a snapshot file contains no certificates or keys. To restore a
snapshot, restore.yml also needs an earlier backup.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass

from .._core.errors import QuorumError
from .._core.runner import Runner
from .._etcd import client as etcd_client
from .._etcd import snapshots
from .._etcd.members import Member
from .._pki import x509
from . import backups

SCRATCH = ".quorum-snapshot-"
LEGACY_SCRATCH = ".snapshot-"
REQUEST_TIMEOUT = 30.0


@dataclass(frozen=True)
class Job:
    """The options of a snapshot job. ``keep`` is the number of snapshots to retain; 0 disables pruning."""

    cluster: str
    directory: str
    keep: int
    endpoint: str
    etcdutl: str
    credentials: etcd_client.Credentials


def require_healthy(member: Member) -> None:
    """Raise QuorumError unless the member is healthy."""
    if not member.healthy:
        reason = member.error or f"it has an active alarm: {', '.join(member.alarms)}"
        raise QuorumError(
            "E2340",
            f"{member.label} is not healthy, so its snapshot could be stale or corrupt: {reason}",
            "run check.yml to find the cause, and repair the member",
        )


def save(job: Job, gateway: etcd_client.HttpGateway, runner: Runner) -> tuple[str, snapshots.SnapshotInfo]:
    """Take a snapshot, verify it, then move it into the job's directory. Return its path and metadata."""
    # Existing scratch directories are leftovers of killed runs, because timer runs never overlap.
    snapshots.prepare_directory(job.directory, SCRATCH, LEGACY_SCRATCH)
    member = etcd_client.local_member(gateway, job.endpoint)
    require_healthy(member)
    timestamp = backups.now()
    path = os.path.join(job.directory, backups.snapshot_name(job.cluster, timestamp, member.name))
    with backups.assemble(path, backups.SNAPSHOT_PARTS, SCRATCH) as parts:
        snapshot = snapshots.take(gateway, member, parts[backups.SNAPSHOT], snapshots.EtcdUtl(runner, job.etcdutl))
        with open(job.credentials.ca, encoding="utf-8") as file:
            etcd_ca = x509.ca_cert_hash(file.read())
        manifest = backups.Manifest(
            format=backups.SNAPSHOT_FORMAT, cluster=job.cluster, created=timestamp, snapshot=snapshot, etcd_ca=etcd_ca
        )
        with open(parts[backups.MANIFEST], "w", encoding="utf-8") as file:
            json.dump(manifest, file, indent=2, sort_keys=True)
    return path, snapshot


def prune(job: Job) -> list[str]:
    """Delete the oldest snapshots of the cluster. Return their names."""
    return backups.prune(job.directory, job.cluster, job.keep, backups.SNAPSHOT_NAME)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take and verify a snapshot of an etcd member, and prune old ones. Runs from a systemd timer and before upgrades.

etcd hosts do not have the backup passphrase, so a snapshot file contains no certificates or keys. restore.yml uses
those on the hosts, or those of a backup.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass, replace

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._etcd import client as etcd_client
from .._etcd import snapshots
from .._etcd.members import Member
from .._etcd.snapshots import SnapshotInfo
from .._pki import authorities, x509
from . import backups, disk_space, snapshot_content

SCRATCH = ".quorum-snapshot-"
REQUEST_TIMEOUT = 30.0


@dataclass(frozen=True)
class Job:
    """The options of a snapshot job. ``keep`` is the number of snapshots to retain; 0 disables pruning.

    If ``etcdutl`` is empty, the snapshot is verified without a test restore.
    """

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


def _prepare(job: Job, gateway: etcd_client.Gateway) -> Member:
    # Existing scratch directories are leftovers of killed runs, because timer runs never overlap.
    snapshots.prepare_directory(job.directory, SCRATCH)
    member = etcd_client.local_member(gateway, job.endpoint)
    require_healthy(member)
    return member


def _own_files(job: Job) -> list[str]:
    etcd = x509.ca_cert_hashes(authorities.in_use(Disk(), job.credentials.ca))
    return backups.own_files(job.directory, replace(authorities.state(Disk()), etcd=etcd))


def make_space(job: Job, gateway: etcd_client.Gateway, copies: int) -> list[str]:
    """Delete the oldest snapshots until this many copies of a healthy member's database fit. Return their names."""
    status = _prepare(job, gateway).view
    if status is None or job.keep <= 0:
        return []
    names = backups.oldest_first(_own_files(job), job.cluster, backups.SNAPSHOT_NAME)
    sizes = [os.lstat(os.path.join(job.directory, name)).st_size for name in names]
    surplus = disk_space.measure(Disk(), job.directory).surplus(sizes, status.db_size, copies)
    return backups.prune(job.directory, job.cluster, len(names) - surplus, backups.SNAPSHOT_NAME, among=names)


def _take(job: Job, gateway: etcd_client.HttpGateway, runner: Runner, member: Member, path: str) -> SnapshotInfo:
    if job.etcdutl:
        return snapshots.take(gateway, member, path, snapshots.EtcdUtl(runner, job.etcdutl))
    info = snapshots.download(gateway, member, path)
    fix = "take a new snapshot; if that fails too, check this host's disk and the etcd log"
    try:
        revision, keys = snapshot_content.revision(path), snapshot_content.count_keys(path)
    except snapshot_content.READ_ERRORS as error:
        raise QuorumError("E2345", f"the database in the etcd snapshot cannot be read: {error}", fix) from error
    request = {"key": "AA==", "range_end": "AA==", "count_only": True, "revision": str(revision)}  # all keys
    try:
        expected = int(gateway.call(job.endpoint, etcd_client.RANGE, request).get("count", 0))
    except QuorumError as error:
        if snapshots.COMPACTED_ERROR not in error.problem:
            raise
    else:
        if keys != expected:
            raise QuorumError("E2345", f"the etcd snapshot has {keys} keys instead of {expected}", fix)
    # The number of keys is not recorded: a restore would compare it with etcdutl's, which depends on its version.
    info["revision"] = revision
    return info


def save(job: Job, gateway: etcd_client.HttpGateway, runner: Runner) -> tuple[str, SnapshotInfo]:
    """Take a snapshot, verify it, then move it into the job's directory. Return its path and metadata."""
    member = _prepare(job, gateway)
    disk_space.measure(Disk(), job.directory).require_no_pressure(member.view.db_size if member.view else 0)
    timestamp = backups.now()
    path = os.path.join(job.directory, backups.snapshot_name(job.cluster, timestamp, member.name))
    with backups.assemble(path, backups.SNAPSHOT_PARTS, SCRATCH) as parts:
        snapshot = _take(job, gateway, runner, member, parts[backups.SNAPSHOT])
        with open(job.credentials.ca, encoding="utf-8") as file:
            etcd_ca = x509.ca_cert_hash(file.read())
        manifest = backups.Manifest(
            format=backups.SNAPSHOT_FORMAT, cluster=job.cluster, created=timestamp, snapshot=snapshot, etcd_ca=etcd_ca
        )
        with open(parts[backups.MANIFEST], "w", encoding="utf-8") as file:
            json.dump(manifest, file, indent=2, sort_keys=True)
    return path, snapshot


def prune(job: Job, written: str) -> list[str]:
    """Delete the oldest snapshots of the cluster, but not the one just `written`. Return their names."""
    return backups.prune(job.directory, job.cluster, job.keep, backups.SNAPSHOT_NAME, written, among=_own_files(job))

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Facts for health checks: the state of scheduled snapshots and backups, and etcd's disk latency."""

from __future__ import annotations

import re
import tarfile
from typing import TypedDict

from .._core import paths
from .._core.addresses import ETCD_METRICS_PORT
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._host import services, web
from .._pki import authorities
from . import backups, remote_backups, restic

UNIT = "quorum-etcd-snapshot"
#: etcd's metrics endpoint, as kubeadm and the etcd role configure it.
METRICS_ADDRESS = ("127.0.0.1", ETCD_METRICS_PORT)
#: The bucket of etcd's WAL fsync histogram, in seconds, above which an fsync exceeds the election timeout.
SLOW_FSYNC_BUCKET = "1.024"

_DIRECTORY_FLAG = re.compile(r'--directory=([^"\n]+)"')
_FSYNC_BUCKETS = re.compile(r'^etcd_disk_wal_fsync_duration_seconds_bucket\{le="([^"]+)"\} (\S+)$', re.MULTILINE)


class BackupStatus(TypedDict, total=False):
    """The newest snapshot or backup. `last` is its mtime in epoch seconds. `error` is "" if there is none."""

    path: str
    last: float
    error: str


def snapshot_status(runner: Runner, disk: Disk) -> BackupStatus:
    """The state of this member's scheduled snapshots, or {} if the snapshot timer is not installed.

    The job moves a snapshot into the directory only after verifying it, so the newest file marks the last success.
    """
    if not disk.exists(paths.SNAPSHOT_TIMER):
        return {}
    flag = _DIRECTORY_FLAG.search(disk.read(paths.SNAPSHOT_TIMER.replace(".timer", ".service")))
    directory = flag[1] if flag else ""
    mtimes = [
        disk.modified(f"{directory}/{name}") for name in filter(backups.SNAPSHOT_NAME.match, disk.names(directory))
    ]
    problem = ""
    if runner.run(["systemctl", "is-failed", "--quiet", f"{UNIT}.service"], timeout=10).ok:
        log_line = services.log_tail(runner, UNIT)
        problem = f"the last snapshot failed: {log_line}" if log_line else "the last snapshot failed"
    elif not runner.run(["systemctl", "is-active", "--quiet", f"{UNIT}.timer"], timeout=10).ok:
        problem = f"{UNIT}.timer is not active"
    return {"last": max(mtimes, default=0.0), "error": problem}


def newest_backup(disk: Disk, directory: str) -> BackupStatus:
    """The state of the newest backup in the directory; {} if there is none.

    It was verified when it was created, so this only checks that it is still complete.
    """
    own = backups.own_files(disk.path(directory), authorities.state(disk))
    backup_paths = [f"{directory}/{name}" for name in own if backups.BACKUP_NAME.match(name)]
    path = max(backup_paths, key=disk.modified, default="")
    if not path:
        return {}
    problem = ""
    try:
        with tarfile.open(disk.path(path), mode="r:") as archive:  # reads only the tar headers
            names = archive.getnames()
        missing = set(backups.PARTS[backups.format_of(names)]).difference(names)
        problem = f"it lacks {', '.join(sorted(missing))}" if missing else ""
    except (tarfile.TarError, OSError, EOFError) as error:
        problem = str(error) or type(error).__name__
    return {"path": path, "last": disk.modified(path), "error": problem}


def newest_upload(runner: Runner, disk: Disk, repository: str, cluster: str, timeout: float) -> BackupStatus:
    """The state of the newest backup in the repository; {} on a host without restic, which has never uploaded."""
    try:
        client = restic.Restic(runner, restic.Repository.from_json(repository))
        if not disk.exists(restic.BINARY):
            return {}
        entries = remote_backups.entries(client, cluster, timeout)
    except QuorumError as error:
        return {"last": 0.0, "error": error.problem}
    if cas := authorities.state(disk).related:
        entries = sorted([*remote_backups.with_ca(entries, cas), *(one for one in entries if not one.ca)])
    return {"last": entries[-1].created if entries else 0.0, "error": ""}


def slow_fsyncs() -> float:
    """The fraction of WAL fsyncs since etcd started that were slow enough to cause a leader election."""
    with web.get(*METRICS_ADDRESS, "/metrics", timeout=3) as response:
        return slow_fsync_ratio(response.read().decode())


def slow_fsync_ratio(metrics: str) -> float:
    """Compute the fraction of slow WAL fsyncs from etcd's Prometheus metrics."""
    counts = {bound: float(count) for bound, count in _FSYNC_BUCKETS.findall(metrics)}
    return 1 - counts[SLOW_FSYNC_BUCKET] / counts["+Inf"] if counts.get("+Inf") else 0.0

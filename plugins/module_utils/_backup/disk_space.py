# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep snapshots and backups from taking the disk space that the kubelet and etcd need. Sizes are in bytes."""

from __future__ import annotations

import os
import shutil
from collections.abc import Sequence
from typing import NamedTuple

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._etcd import data_directory, snapshots
from .._etcd.snapshots import MIB
from .._kubeadm import data_directories, disk_limits

#: Snapshots that take a smaller share of a file system are not what fills it.
NEGLIGIBLE_PERCENT = 1
#: The share that snapshots may take of a file system that etcd or the kubelet uses too.
MAX_SHARED_PERCENT = 10


class Space(NamedTuple):
    """The file system of a directory. With less than `eviction` bytes free, the kubelet reports DiskPressure."""

    directory: str
    total: int
    free: int
    eviction: int
    has_etcd: bool

    def surplus(self, sizes: Sequence[int], db_size: int, copies: int) -> int:
        """How many snapshots to delete before writing `copies` of the database. `sizes` starts with the oldest.

        The newest always stays. All stay if the copies would not fit anyway.
        """
        needed = snapshots.space_needed(db_size, copies)
        desired = needed + self.eviction + (db_size if self.has_etcd else 0)  # a defragmentation needs a copy too
        free, used, count = self.free, sum(sizes), 0
        is_shared = self.has_etcd or self.eviction > 0
        for size in sizes[:-1]:
            takes_too_much = is_shared and 100 * (used + db_size) > MAX_SHARED_PERCENT * self.total
            if not takes_too_much and free >= (desired if 100 * used > NEGLIGIBLE_PERCENT * self.total else needed):
                break
            free, used, count = free + size, used - size, count + 1
        stays_refused = self._causes_pressure(db_size) and self._replace(free=free)._causes_pressure(db_size)
        return count if free >= needed and not stays_refused else 0

    def _causes_pressure(self, db_size: int) -> bool:
        return 0 < self.eviction <= self.free < self.eviction + snapshots.COPIES * db_size

    def require_no_pressure(self, db_size: int) -> None:
        """Raise QuorumError if a snapshot and its test restore would cause DiskPressure."""
        needed = snapshots.COPIES * db_size
        if self._causes_pressure(db_size):
            raise QuorumError(
                "E2346",
                f"writing {needed // MIB} MiB to {self.directory} would cause DiskPressure: {self.free // MIB} MiB are"
                f" free, and the kubelet evicts pods below {self.eviction // MIB} MiB",
                "free up disk space, or set kube_backup_directory to another file system",
            )


def measure(disk: Disk, directory: str) -> Space:
    """The directory must exist."""

    def is_shared_with(path: str) -> bool:
        return os.path.isdir(disk.path(path)) and os.stat(disk.path(path)).st_dev == os.stat(directory).st_dev

    usage, limits = shutil.disk_usage(directory), disk_limits.configured_thresholds(disk.read(paths.KUBELET_CONFIG))
    moved = data_directories.relocated(disk)
    shared = (path for path in disk_limits.SIGNALS if is_shared_with(moved.get(path, path)))
    eviction = max((disk_limits.threshold_mib(limits, path, usage.total / MIB) for path in shared), default=0)
    return Space(directory, usage.total, usage.free, int(eviction * MIB), is_shared_with(data_directory.of_host(disk)))

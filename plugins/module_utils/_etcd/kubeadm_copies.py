# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Copies of etcd's data that kubeadm makes before it upgrades a control plane, and never removes.

Each one holds the whole database, including all Secrets, on the disk of /etc/kubernetes. They are needed only until the
member is healthy again (kubernetes/cmd/kubeadm/app/phases/upgrade/staticpods.go).
"""

from __future__ import annotations

from .._core.disk import Disk
from .._core.paths import ETCD_DATA, KUBEADM_COPY_PREFIX, KUBEADM_SCRATCH
from . import snapshots


def require_space_for_copy(disk: Disk) -> None:
    """Raise QuorumError unless there is enough free space for the next copy after the old ones are removed."""
    data_size = disk.size(ETCD_DATA) - _size_of_copies(disk, ETCD_DATA)
    needed = snapshots.space_needed(data_size, copies=1) - _size_of_copies(disk, KUBEADM_SCRATCH)
    fix = "free up disk space and run again"
    snapshots.require_free_space(
        "kubeadm's pre-upgrade backup of the etcd data", disk.path(KUBEADM_SCRATCH), needed, fix
    )


def remove(disk: Disk) -> None:
    """Remove all copies. The member must be healthy.

    They may be in the data directory too: kubeadm before 1.36.7 and 1.37.3 restores a copy to the wrong place.
    """
    for directory in (KUBEADM_SCRATCH, ETCD_DATA):
        disk.empty(directory, KUBEADM_COPY_PREFIX)


def _size_of_copies(disk: Disk, directory: str) -> int:
    return sum(
        disk.size(f"{directory}/{name}") for name in disk.names(directory) if name.startswith(KUBEADM_COPY_PREFIX)
    )

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read where a node's kubelet and container runtime store their data, and measure those file systems."""

from __future__ import annotations

from collections.abc import Sequence

from .._core import paths
from .._core.disk import Disk
from .._distro import os_family, system
from .._host import services
from .._runtime import directories

ROOT_FLAG = "root-dir"


def relocated(disk: Disk) -> dict[str, str]:
    """The directories that are not in their default place, by that place."""
    environment = disk.read(os_family.of_host(disk).kubelet_environment)
    root = services.path_flag(
        [disk.read(paths.KUBELET_FLAGS), *services.drop_ins(disk, "kubelet"), environment], ROOT_FLAG
    )
    return {**directories.relocated(disk), **({paths.KUBELET: root} if root not in ("", paths.KUBELET) else {})}


def space(requested: Sequence[str], disk: Disk, etcd: str = paths.ETCD_DATA) -> dict[str, system.DiskSpace]:
    """The file system of each path. A default data directory stands for the one that this host uses instead."""
    moved = {**relocated(disk), paths.ETCD_DATA: etcd}
    measured = system.disk_space([moved.get(path, path) for path in requested], disk)
    return {path: measured[moved.get(path, path)] for path in requested if moved.get(path, path) in measured}

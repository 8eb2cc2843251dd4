# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether AppArmor denies signals between the processes of a container.

If kernel.apparmor_restrict_unprivileged_unconfined is 1, as on Ubuntu 26.04, the kernel stacks a container's AppArmor
label with `unconfined`. The default profile of older containerd versions denies signals between processes with stacked
labels. This breaks PostgreSQL and goroutine preemption in Go programs. containerd never replaces a loaded profile, so
upgrading containerd fixes this only after a reboot.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypedDict

from .._core import versions
from .._core.disk import Disk
from .kernel import sysctl_path

RESTRICTION = "kernel.apparmor_restrict_unprivileged_unconfined"
RESTRICTED = "restricted"
DISABLED = "disabled"

_SYSCTL_FILE = "/etc/sysctl.d/90-kubernetes.conf"
_STACKED_LABEL = "cri-containerd.apparmor.d//&unconfined"


class Exposure(TypedDict, total=False):
    """The containerd version, whether the sysctl is 1 (`restricted`), and how many processes have a `stacked` label."""

    containerd: str
    restricted: bool
    stacked: int


def state(disk: Disk) -> str:
    """Return DISABLED if this collection's sysctl file sets the sysctl to 0, RESTRICTED if it is 1, otherwise ""."""
    value = _sysctl_value(disk)
    if value and f"{RESTRICTION} = 0" in disk.read(_SYSCTL_FILE).splitlines():
        return DISABLED
    return RESTRICTED if value == "1" else ""


def exposure(disk: Disk, containerd: Callable[[], str]) -> Exposure:
    """How this host is affected, or {} if it is not. `containerd` returns the installed version."""
    value = _sysctl_value(disk)
    version = versions.parse_package(containerd()) if value else None
    if version is None or versions.containerd_allows_stacked_labels(version):
        return {}
    labels = (disk.read(f"/proc/{name}/attr/current") for name in disk.names("/proc") if name.isdigit())
    stacked = sum(label.startswith(_STACKED_LABEL) for label in labels)
    return {"containerd": str(version), "restricted": value == "1", "stacked": stacked}


def _sysctl_value(disk: Disk) -> str:
    return disk.read(sysctl_path(RESTRICTION)).strip()

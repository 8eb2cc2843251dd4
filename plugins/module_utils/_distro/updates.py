# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which updates a host gets: all of the operating system, containerd within its version pattern, none of Kubernetes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from .._core.errors import QuorumError
from .._host.runtime import CONTAINERD, CONTAINERD_PACKAGES, RUNTIMES
from .os_family import Family
from .package_manager import PackageManager, Update

#: Held on nodes by the role kube_packages.
HELD = (CONTAINERD.package, "kubeadm", "kubelet", "kubectl", "kubernetes-cni", "cri-tools")
#: The packages of a runtime that the collection does not manage.
UNMANAGED = (*CONTAINERD_PACKAGES, "docker.io", *(runtime.package for runtime in RUNTIMES.values()))
RUNTIME_REPOSITORY = "containerd"


@dataclass(frozen=True)
class RuntimeVersions:
    """The installed version of containerd's package ("" if none), and the newer ones in its index, newest first."""

    installed: str = ""
    newer: Sequence[str] = ()

    def newest(self, pattern: str) -> str:
        """The newest of these versions that matches the pattern, or ""."""
        return next((version for version in (*self.newer, self.installed) if fnmatchcase(version, pattern)), "")


def runtime_versions(manager: PackageManager) -> RuntimeVersions:
    package = manager.installed([CONTAINERD.package]).get(CONTAINERD.package)
    if package is None or not package.version:
        return RuntimeVersions()
    return RuntimeVersions(package.version, manager.newer_versions(CONTAINERD.package, RUNTIME_REPOSITORY))


def runtime_target(manager: PackageManager, pattern: str) -> Update | None:
    """The installed and the desired version of containerd, which may be equal. None if the host has no containerd."""
    found = runtime_versions(manager) if pattern else RuntimeVersions()
    if not found.installed:
        return None
    if not found.newest(pattern):
        raise QuorumError(
            "E2802",
            f"'{pattern}' matches neither the installed {CONTAINERD.package} {found.installed} nor a newer version "
            f"(available: {', '.join(found.newer[:3]) or 'none'})",
            "correct kube_containerd_version, or add that version to the repository",
        )
    return Update(CONTAINERD.package, found.installed, found.newest(pattern))


def require_pins(pending: Sequence[Update], pins: Mapping[str, object], family: Family) -> None:
    """Raise QuorumError if an update does not match its package's pin. cluster.yml could not downgrade it again."""
    if unwanted := [one for one in pending if not fnmatchcase(one.new, str(pins.get(one.name) or "*"))]:
        names = " ".join(one.name for one in unwanted)
        raise QuorumError(
            "E2808",
            f"these updates do not match the pinned versions: {', '.join(map(str, unwanted))}",
            f"change the version in kube_packages_more, or {family.hold_advice.format(names)} on this host",
        )


def hold_node_packages(manager: PackageManager, keeps_runtime: bool = False) -> None:
    """Restore holds that were released manually or by an interrupted run, so that no update upgrades Kubernetes."""
    held = [name for name in HELD if not (keeps_runtime and name in UNMANAGED)]
    manager.reconcile([], [], [name for name, package in manager.installed(held).items() if package.version])

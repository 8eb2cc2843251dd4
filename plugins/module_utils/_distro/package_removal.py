# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Removes the packages that this collection installed, and no others.

A marker file shows that the collection installed a package, and lists the packages that were installed before. It is
removed last, so that the next run can finish an interrupted removal.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._host import files as host_files
from .package_manager import HEADER, Installed, PackageToRemove, preinstalled

# The unit directories of the administrator and of packages.
UNIT_DIRECTORIES = (
    "/etc/systemd/system",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
    "/lib/systemd/system",
)
STOP_TIMEOUT = 180.0

Command = Callable[[list[str]], Result]
"""Runs the package manager with these arguments. Raises QuorumError if it fails."""


@dataclass(frozen=True)
class Plan:
    """The packages, services, leftover paths and repository files to remove.

    `entries` are sources files whose commented-out entries are restored.
    """

    packages: tuple[str, ...] = ()
    services: tuple[str, ...] = ()
    leftovers: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    entries: tuple[str, ...] = ()

    def steps(self) -> list[str]:
        return [
            *(f"purge {name}" for name in self.packages),
            *(f"remove {path}" for path in (*self.leftovers, *self.files)),
            *(f"restore the entries in {path}" for path in self.entries),
        ]

    def diff(self) -> list[dict[str, str]]:
        return [{"before": "".join(f"{line}\n" for line in self.steps()), "after": ""}] if self.steps() else []


class PackageRemoval(ABC):
    """Plans and performs the removal of packages from a host."""

    def __init__(self, runner: Runner, disk: Disk) -> None:
        self._runner = runner
        self._disk = disk

    def plan(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> Plan:
        """Plan the removal. Raises QuorumError if another package depends on one of these."""
        marked = [package for package in unwanted if self._is_managed(package)]
        installed = self._installed([package.name for package in marked])
        managed = [package for package in marked if not self._has_other_provider(package, installed.get(package.name))]
        to_purge = [package.name for package in managed if package.name in installed]
        self._check_dependants(to_purge)
        leftovers = [path for package in managed for path in package.leftovers if self._has_leftovers(path)]
        paths = [path for name in repositories for path in self._repository_files(name)]
        return Plan(
            packages=(*to_purge, *self._orphaned_dependencies(to_purge)),
            services=tuple(package.service for package in managed if package.service and package.name in to_purge),
            leftovers=tuple(leftovers),
            files=tuple(paths),
        )

    def apply(self, plan: Plan, command: Command) -> None:
        """Apply the plan, removing the marker files last. Raises QuorumError if a container is still running."""
        self._check_unmounted(plan.leftovers)
        for service in plan.services:
            self._stop(f"{service}.service")
        self._purge(plan.packages, command)
        for path in plan.leftovers:
            (self._disk.empty if self._disk.is_mount_or_link(path) else self._disk.clear)(path)
        for path in plan.files:
            self._disk.remove(path)

    @abstractmethod
    def _paths(self, repository: str) -> tuple[str, str]:
        """The repository's file and its signing key."""

    @abstractmethod
    def _installed(self, names: Sequence[str]) -> dict[str, Installed]:
        """The packages that have not been purged."""

    @abstractmethod
    def _dependants(self, names: Sequence[str]) -> list[str]:
        """A sentence for each other package that depends on one of these."""

    @abstractmethod
    def _orphaned_dependencies(self, names: Sequence[str]) -> list[str]:
        """The dependencies that only these packages need."""

    @abstractmethod
    def _purge(self, names: Sequence[str], command: Command) -> None:
        """Remove these packages with their configuration files."""

    def _is_managed(self, package: PackageToRemove) -> bool:
        text = self._disk.read(package.marker_file or self._paths(package.repository)[0])
        if package.unmanaged_pattern and host_files.has_unmanaged_config(text, package.unmanaged_pattern):
            return False
        return package.marker_line in map(str.strip, text.splitlines()) and package.name not in preinstalled(text)

    def _has_other_provider(self, package: PackageToRemove, installed: Installed | None) -> bool:
        """Whether another package now provides this service, and so owns its files."""
        if not package.service or (installed is not None and installed.unpacked):
            return False
        # A masked unit does not count: dpkg masks the units of a package that was removed but not purged.
        return any(self._disk.has_content(f"{directory}/{package.service}.service") for directory in UNIT_DIRECTORIES)

    def _check_dependants(self, names: Sequence[str]) -> None:
        if names and (problems := "; ".join(self._dependants(names))):
            fix = "remove the dependent packages first if they are unused, or run again without removing packages"
            raise QuorumError("E2417", f"other packages depend on the packages to be removed: {problems}", fix)

    def _repository_files(self, name: str) -> list[str]:
        sources, key = self._paths(name)
        managed = HEADER in self._disk.read(sources).splitlines()
        # The sources file is removed last, because it marks the key as managed.
        return [path for path in (key, sources) if managed and self._disk.exists(path)]

    def _has_leftovers(self, path: str) -> bool:
        return self._disk.exists(path) and (not self._disk.is_mount_or_link(path) or bool(self._disk.names(path)))

    def _check_unmounted(self, paths: Sequence[str]) -> None:
        """Fail if a container's file system is mounted below these paths. They may be mount points themselves."""
        mounts = [mount for path in paths for mount in self._disk.mounted_below(path)]
        if mounts:
            fix = "stop the containers that use it (ctr namespaces list) or unmount it, then run again"
            raise QuorumError("E2418", f"the packages cannot be removed because {mounts[0]} is still mounted", fix)

    def _stop(self, unit: str) -> None:
        self._runner.run(["systemctl", "disable", "--now", unit], timeout=STOP_TIMEOUT)
        if self._runner.run(["systemctl", "is-active", "--quiet", unit], timeout=30).ok:
            raise QuorumError(
                "E2419",
                f"{unit} did not stop, so its package was not removed",
                f"find the cause with systemctl status {unit}, stop the service, then run again",
            )

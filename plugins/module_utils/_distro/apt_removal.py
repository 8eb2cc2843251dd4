# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes managed packages and repositories with apt, and restores the sources entries that they replaced."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from .._core.runner import Result
from . import apt, apt_sources
from .package_manager import Installed, PackageToRemove
from .package_removal import Command, PackageRemoval, Plan

_DEPENDS = re.compile(r"^ (\S+ (?:pre-)?depends on .+?)(?:\.|; however:)$", re.M)
_REMOVED = re.compile(r"^(?:Purg|Remv) (\S+) \[", re.M)
# The host's firewall may use it, even if apt installed it as a dependency.
_KEEP_IPTABLES = "--option=APT::NeverAutoRemove::=^iptables$"


def dependants(text: str) -> list[str]:
    """The dependency problems in dpkg's output, such as ``docker-ce depends on containerd.io (>= 1.7.27)``."""
    return list(dict.fromkeys(_DEPENDS.findall(text)))


def simulated_removals(text: str) -> list[str]:
    """The packages that apt-get would remove, in the output of a simulation."""
    return _REMOVED.findall(text)


class Removal(PackageRemoval):
    def plan(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> Plan:
        plan = super().plan(unwanted, repositories)
        sources = apt_sources.files(self._disk) if plan.files else []
        return replace(plan, entries=tuple(path for path in sources if apt_sources.DISABLED in self._disk.read(path)))

    def apply(self, plan: Plan, command: Command) -> None:
        super().apply(plan, command)
        for path in plan.entries:
            text = apt_sources.restore_entries(self._disk.read(path))
            with open(self._disk.path(path), "w") as stream:
                stream.write(text)

    def _paths(self, repository: str) -> tuple[str, str]:
        return apt.sources_path(repository), apt.key_path(repository)

    def _purge(self, names: Sequence[str], command: Command) -> None:
        """Purge up to twice: after an interrupted removal, the first purge leaves the configuration files."""
        for _attempt in range(2):
            if names:
                # Never autoremove unrelated packages, even if apt is configured to.
                command(["purge", "--no-auto-remove", "--yes", apt.ALLOW_HELD, *names])
            installed = self._installed(names)
            names = [name for name in names if name in installed]

    def _installed(self, names: Sequence[str]) -> dict[str, Installed]:
        """The packages that have not been purged."""
        found = apt.installed(self._runner, names)
        return {name: package for name, package in found.items() if package.needs_purge}

    def _dependants(self, names: Sequence[str]) -> list[str]:
        """Uses dpkg, because apt would remove them too."""
        result = self._runner.run(["dpkg", "--no-act", "--purge", *names], timeout=60)
        return dependants(result.stdout + result.stderr)

    def _orphaned_dependencies(self, names: Sequence[str]) -> list[str]:
        """The dependencies that apt would autoremove only once these packages are gone."""
        if not names:
            return []
        without_purge = self._simulate(["autoremove"])
        with_purge = self._simulate([apt.ALLOW_HELD, "--auto-remove", "purge", *names])
        if not (without_purge.ok and with_purge.ok):
            # Packages are half installed, so apt cannot tell which dependencies become unneeded.
            return []
        excluded = {*simulated_removals(without_purge.stdout), *names}
        return [name for name in simulated_removals(with_purge.stdout) if name not in excluded]

    def _simulate(self, arguments: list[str]) -> Result:
        return self._runner.run(["apt-get", "--simulate", _KEEP_IPTABLES, *arguments], timeout=120)

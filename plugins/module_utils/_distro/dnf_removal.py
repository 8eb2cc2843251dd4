# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes managed packages, repositories and signing keys with dnf and rpm."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from . import dnf, openpgp, rpm
from .package_manager import Installed, PackageToRemove, preinstalled
from .package_removal import Command, PackageRemoval, Plan

_NEEDED = re.compile(r"^\s*(.+) is needed by \(installed\) (\S+)-[^-\s]+-[^-\s]+$", re.MULTILINE)
_OFFLINE = "--disablerepo=*"


def imported_keys(disk: Disk, repository: str) -> list[str]:
    """rpm's name for the key of a repository, unless the host trusted that key before."""
    try:
        names = map(dnf.key_package, openpgp.keys(disk.read(dnf.key_path(repository)).encode()))
    except QuorumError:
        return []
    return [name for name in names if name not in preinstalled(disk.read(dnf.repository_path(repository)))]


class DnfRemoval(PackageRemoval):
    def __init__(self, runner: Runner, disk: Disk, command: Command) -> None:
        super().__init__(runner, disk)
        self._dnf = command

    def plan(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> Plan:
        plan = super().plan(unwanted, repositories)
        keys = {key for name in repositories if self._repository_files(name) for key in imported_keys(self._disk, name)}
        return replace(
            plan, packages=(*plan.packages, *(key for key in sorted(keys) if rpm.query(self._runner, [key])))
        )

    def _paths(self, repository: str) -> tuple[str, str]:
        return dnf.repository_path(repository), dnf.key_path(repository)

    def _installed(self, names: Sequence[str]) -> dict[str, Installed]:
        return dnf.installed(self._runner, self._disk, names)

    def _dependants(self, names: Sequence[str]) -> list[str]:
        result = self._runner.run(["rpm", "--erase", "--test", "--allmatches", *names], timeout=60)
        found = [f"{package} depends on {needed}" for needed, package in _NEEDED.findall(result.stderr)]
        if not (result.ok or found):
            raise dnf.dnf_error("rpm --erase --test", result)
        return found

    def _orphaned_dependencies(self, names: Sequence[str]) -> list[str]:
        table = self._dnf(["remove", _OFFLINE, "--assumeno", *names]).stdout if names else ""
        return list(dnf.transaction(table, "Removing unused"))

    def _purge(self, names: Sequence[str], command: Command) -> None:
        keys = [name for name in names if name.startswith("gpg-pubkey-")]
        if packages := [name for name in names if name not in keys]:
            paths = self._runner.run(["rpm", "--query", "--configfiles", *packages], timeout=60).stdout.splitlines()
            command(["remove", _OFFLINE, "--noautoremove", *packages])
            for path in paths:
                for suffix in (".rpmsave", ".rpmnew"):
                    self._disk.remove(path + suffix)
        if keys:
            run_checked(self._runner, ["rpm", "--erase", "--allmatches", *keys], "E2416", timeout=60)

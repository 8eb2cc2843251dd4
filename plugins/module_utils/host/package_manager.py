# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The interface to a host's package manager. apt is the only implementation."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from fnmatch import fnmatchcase
from typing import NamedTuple, Protocol

from ..core.disk import Disk
from .options import PackageOptions
from .proxy import environment


class Repository(NamedTuple):
    """A signed repository. `name` is the base name of its files. Only apt has `suites` and `components`."""

    name: str
    uris: Sequence[str]
    suites: Sequence[str]
    components: Sequence[str]
    key_url: str
    key_fingerprint: str


class Package(NamedTuple):
    """A desired package. `version` may end with ``*``. If it is empty, any installed version is accepted."""

    name: str
    version: str = ""
    allow_downgrade: bool = False


class Update(NamedTuple):
    """A pending update. `old` is empty for a new dependency, such as the package of a new kernel."""

    name: str
    old: str
    new: str
    is_kernel: bool = False

    def __str__(self) -> str:
        return f"{self.name} {self.old} -> {self.new}" if self.old else f"{self.name} {self.new} (new)"


class InstalledPackage(Protocol):
    """A package in the host's database. It is `complete` if its installation has finished."""

    @property
    def version(self) -> str: ...
    @property
    def complete(self) -> bool: ...
    @property
    def held(self) -> bool: ...


class PackageManager(Protocol):
    """Installs packages and records what it changed, or would change in check mode."""

    changes: list[str]
    diff: list[dict[str, str]]
    warnings: list[str]

    def installed(self, names: Sequence[str]) -> Mapping[str, InstalledPackage]:
        """Look up these packages in the database. Unknown ones are omitted."""

    def reconcile(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> Mapping[str, InstalledPackage]:
        """Configure the repositories, install `packages`, and return what is installed.

        The packages in `fetch` are only downloaded. The packages in `hold` are held at their installed version.
        """

    def repository_urls(self) -> list[str]:
        """URLs of all repositories that the host uses."""

    def refreshed(self) -> AbstractContextManager[None]:
        """Use current package indexes in this block. Check mode leaves the host's own indexes unchanged."""

    def updates(self) -> list[Update]:
        """The pending updates, except those of held packages and those that would remove a package."""

    def download_updates(self, packages: Sequence[Package]) -> None:
        """Download the pending updates and these packages. This does not count as a change of the host."""

    def install_updates(self) -> None:
        """Finish an interrupted installation, and install the pending updates. Configuration files are kept."""

    def newer_versions(self, name: str, repository: str) -> list[str]:
        """The versions in the index of a managed repository that are newer than the installed one, newest first."""

    def reboot_reason(self, disk: Disk) -> str:
        """Why installed updates need a reboot, or "" if they do not."""


def missing(desired: Iterable[Package], installed: Mapping[str, InstalledPackage]) -> list[Package]:
    """The packages that are not fully installed in the desired version."""
    versions = {name: package.version for name, package in installed.items() if package.complete}
    return [
        package
        for package in desired
        if package.name not in versions or not fnmatchcase(versions[package.name], package.version or "*")
    ]


def install(manager: PackageManager, options: PackageOptions, proxy: Mapping[str, str]) -> dict[str, str]:
    """Apply a task's options, downloading through the proxy. Return the resulting version of each package."""
    repositories = [Repository(**entry) for entry in options["repositories"]]
    os.environ.update(environment(proxy, [url for repo in repositories for url in (*repo.uris, repo.key_url)]))
    packages, fetch = ([Package(**entry) for entry in entries] for entries in (options["packages"], options["fetch"]))
    installed = manager.reconcile(repositories, packages, options["hold"], fetch)
    return {name: package.version for name, package in installed.items()}

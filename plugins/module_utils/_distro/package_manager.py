# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The interface to a host's package manager. package_backends.py selects the implementation."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import NamedTuple, Protocol

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._host.files import redact
from .._host.options import PackageOptions
from .._host.proxy import environment
from .._host.runtime import CONFLICTING_PACKAGES, CONTAINERD

HEADER = "# Ansible managed (quorum.kubernetes)"
"""The first line of a repository's file."""

PREINSTALLED = "# There before: "
"""The prefix of the line that lists packages installed before the repository was added. They are never removed."""

KUBERNETES = "kubernetes"
"""The name of the Kubernetes repository. Its packages are held, so its failure stops only tasks that configure it."""

KEY_ADVICE = (
    "correct the key's URL. If the repository's owner has replaced the key, verify the new one, and set its "
    "fingerprint in kube_package_key_fingerprint (for containerd.io, kube_containerd_key_fingerprint)"
)

TRANSACTION_TIMEOUT = 1800.0
_CONFLICTS = {CONTAINERD.package: CONFLICTING_PACKAGES}


class Repository(NamedTuple):
    """A signed repository. `name` is the base name of its files. Several fingerprints are comma-separated."""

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

    def __str__(self) -> str:
        return f"{self.name}={self.version}" if self.version else self.name

    def accepts(self, name: str, version: str) -> bool:
        return name == self.name and fnmatchcase(version, self.version or "*")


class Update(NamedTuple):
    """A pending update. `old` is empty for a new dependency, such as the package of a new kernel."""

    name: str
    old: str
    new: str
    is_kernel: bool = False

    def __str__(self) -> str:
        return f"{self.name} {self.old} -> {self.new}" if self.old else f"{self.name} {self.new} (new)"


class Installed(NamedTuple):
    """A package in the host's database. `status` is in dpkg's notation on all hosts, such as ``ii`` or ``hi``."""

    status: str
    version: str

    @property
    def complete(self) -> bool:
        """Whether it is fully installed."""
        return self.status[1:].strip() == "i"

    @property
    def unpacked(self) -> bool:
        """Whether any of its files, other than configuration files, may be on the host."""
        return self.status[1:2] not in ("n", "c")

    @property
    def needs_purge(self) -> bool:
        """Whether it is installed, or was removed without being purged."""
        return self.status[1:2] != "n"

    @property
    def held(self) -> bool:
        """Whether it is held at its version."""
        return self.status.startswith("h")


@dataclass(frozen=True)
class PackageToRemove:
    """A package to remove, but only if this collection installed it.

    - `marker_file`: the path of the marker file
    - `marker_line`: the line in the marker file that marks the package as managed
    - `service`: the service to stop before the removal
    - `leftovers`: the paths that the package created at run time, which are removed too
    - `unmanaged_pattern`: a regular expression; if the marker file matches, the package is kept
    - `repository`: the repository whose file is the marker file, if `marker_file` is empty
    """

    name: str
    marker_file: str
    marker_line: str
    service: str = ""
    leftovers: Sequence[str] = ()
    unmanaged_pattern: str = ""
    repository: str = ""


class PackageManager(Protocol):
    """Installs packages and records what it changed, or would change in check mode."""

    changes: list[str]
    diff: list[dict[str, str]]
    warnings: list[str]

    def installed(self, names: Sequence[str]) -> Mapping[str, Installed]:
        """Look up these packages in the database. Unknown ones are omitted."""

    def reconcile(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> Mapping[str, Installed]:
        """Configure the repositories, install `packages`, and return what is installed.

        The packages in `fetch` are only downloaded. The packages in `hold` are held at their installed version.
        """

    def renew_keys(self, repositories: Sequence[Repository]) -> None:
        """Renew the pinned keys that the host already has. A failed download is not an error."""

    def purge(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> None:
        """Purge the packages that this collection installed, then remove their leftover files and repositories."""

    def uninstall(self, names: Sequence[str], dry_run: bool = False) -> str:
        """Remove only these packages, and keep their configuration. Return why that failed, or ""."""

    def skipped(self) -> list[str]:
        """The packages that this host does without, because its source predates the need for them."""

    def module_packages(self, modules: Sequence[str]) -> list[Package]:
        """The packages that the running kernel and newer installed ones need before they can load these modules."""

    def repository_urls(self) -> list[str]:
        """URLs of all repositories that the host uses."""

    def refreshed(self) -> AbstractContextManager[None]:
        """Use current package indexes in this block. Check mode leaves the host's own indexes unchanged."""

    def exclude(self, names: Sequence[str]) -> None:
        """Leave these packages out of this instance's updates, without holding them on the host."""

    def updates(self) -> list[Update]:
        """The pending updates, except those of held packages and those that would remove a package."""

    def download_updates(self, packages: Sequence[Package]) -> None:
        """Download the pending updates and these packages. This does not count as a change of the host."""

    def install_updates(self) -> None:
        """Finish an interrupted installation, and install the pending updates. Configuration files are kept."""

    def newer_versions(self, name: str, repository: str) -> list[str]:
        """The versions in the index of a managed repository that are newer than the installed one, newest first."""

    def offered(self, repository: Repository, names: Sequence[str]) -> Mapping[str, Sequence[str]]:
        """The versions of these packages in a repository, which is not added to the host."""

    def reboot_reason(self, disk: Disk) -> str:
        """Why installed updates need a reboot, or "" if they do not."""


def skipped_kubernetes(error: QuorumError) -> str:
    """The warning if the indexes can be refreshed only without the Kubernetes repository."""
    return redact(str(QuorumError("W2429", f"the Kubernetes repository was skipped: {error.problem}", error.fix)))


def preinstalled(text: str) -> list[str]:
    """The packages that a repository's file lists as installed before the repository was added."""
    return [
        name
        for line in text.splitlines()
        if line.startswith(PREINSTALLED)
        for name in line[len(PREINSTALLED) :].split()
    ]


def installation_diff(packages: Sequence[Package], current: Mapping[str, Installed]) -> dict[str, str]:
    names = {package.name for package in packages}
    return {
        "before_header": "installed packages",
        "after_header": "installed packages",
        "before": "".join(f"{name} {old.version} ({old.status})\n" for name, old in current.items() if name in names),
        "after": "".join(f"{package.name} {package.version or '(newest)'}\n" for package in packages),
    }


def missing(desired: Iterable[Package], installed: Mapping[str, Installed]) -> list[Package]:
    """The packages that are not fully installed in the desired version."""
    versions = {name: package.version for name, package in installed.items() if package.complete}
    return [
        package
        for package in desired
        if package.name not in versions or not fnmatchcase(versions[package.name], package.version or "*")
    ]


def present(manager: PackageManager, names: Sequence[str]) -> list[str]:
    return [name for name, package in manager.installed(names).items() if package.unpacked]


def conflicts(manager: PackageManager, name: str) -> list[str]:
    """The installed packages that must be removed before this one can be installed."""
    return present(manager, _CONFLICTS[name]) if name in _CONFLICTS and not present(manager, [name]) else []


def install(manager: PackageManager, options: PackageOptions, proxy: Mapping[str, str]) -> dict[str, str]:
    """Apply a task's options, downloading through the proxy. Return the resulting version of each package."""
    repositories = [Repository(**entry) for entry in options["repositories"]]
    os.environ.update(environment(proxy, [url for repo in repositories for url in (*repo.uris, repo.key_url)]))
    packages, fetch = ([Package(**entry) for entry in entries] for entries in (options["packages"], options["fetch"]))
    installed = manager.reconcile(repositories, packages, options["hold"], fetch)
    return {name: package.version for name, package in installed.items()}


def normalize_fingerprint(text: str) -> str:
    """A fingerprint in upper case, without spaces and colons."""
    return re.sub(r"[\s:]", "", text).upper()


def fingerprints(text: str) -> list[str]:
    """The normalized fingerprints in a comma-separated list."""
    return sorted(set(normalize_fingerprint(text).split(",")))

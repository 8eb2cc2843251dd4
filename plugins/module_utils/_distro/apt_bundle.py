# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""apt with the packages of a bundle as its only source. Only updates also come from the host's own sources."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from itertools import starmap
from pathlib import Path

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import BUNDLE_STORE
from .._core.runner import Result, Runner
from .._host.bundle_store import Store, StoredPackage, not_delivered
from .._host.files import DesiredFile, redact
from . import apt, apt_sandbox, apt_updates
from .apt_manager import Apt
from .package_manager import HEADER, Installed, Package, Repository, Update, missing, preinstalled

_OPTIONS = (
    "--option=APT::Sandbox::User=root",  # only root can read the store
    "--option=APT::Default-Release=",  # apt refuses a release that none of its sources has
)
_SIMULATE = ("install", "--simulate", "--no-install-recommends", "--fix-broken", "--no-remove", "--allow-downgrades")
_CONFLICT = re.compile(r"^ +((?:\S+ : )?(?:(?:Pre)?Depends|Breaks|Conflicts): .*)", re.MULTILINE)
_REMOVED = re.compile(r"^The following packages will be REMOVED:\n(?: .*\n)+", re.MULTILINE)
#: Exists if the last refresh of the host's own sources succeeded. A later module call installs the updates.
_SITE_REFRESHED = f"{BUNDLE_STORE}/site-refreshed"


class _SiteApt(Apt):
    """The host's own sources. Behind an air gap they may be unreachable, so a refresh gives up early."""

    def _update(self, *options: str) -> None:
        if not self.repository_urls():
            raise QuorumError("E2416", "apt has no sources")
        self._apt_get(["update", *options, "--option=Acquire::Retries=0", "--option=Acquire::http::Timeout=15"])


class BundleApt(Apt):
    def __init__(
        self, runner: Runner, disk: Disk, check_mode: bool, lock_timeout: int, available: Sequence[StoredPackage]
    ) -> None:
        super().__init__(runner, check_mode, lock_timeout, 0.0)
        self._store, self._available = Store(disk), available
        self._site = _SiteApt(runner, check_mode, lock_timeout, 0.0)
        self._site.changes, self._site.warnings = self.changes, self.warnings
        self._uses_site = disk.exists(_SITE_REFRESHED)

    def unavailable(self, packages: Sequence[Package]) -> list[Package]:
        """The packages that would have to be in the bundle, but are not."""
        provided = {
            entry.split()[0]
            for one in self._available
            for line in re.findall(r"^Provides: (.+)", one["control"], re.MULTILINE)
            for entry in line.split(",")
        }
        offered = [(one["name"], one["version"]) for one in self._available]
        return [one for one in packages if str(one) not in provided and not any(starmap(one.accepts, offered))]

    def skipped(self) -> list[str]:
        return [package.name for package in self.unavailable([Package("iptables")])]  # a bundle may lack it

    def select(self, packages: Sequence[Package], with_updates: bool) -> list[StoredPackage]:
        """What apt would unpack on this host to install these packages."""
        chosen = super().updates() if with_updates else []
        if packages:
            with self._source() as options:
                result = self._run(["apt-get", *options, *_SIMULATE, apt.ALLOW_HELD, *map(apt.argument, packages)])
            if not result.ok:
                causes = _CONFLICT.findall(result.stdout) or _REMOVED.findall(result.stdout) or [result.reason()]
                raise QuorumError("E2456", f"apt cannot install its packages: {'; '.join(causes)}")
            chosen += apt_updates.parse_simulation(result.stdout)
        versions = {(update.name, update.new) for update in chosen}
        return [one for one in self._available if (one["name"], one["version"]) in versions]

    def reconcile(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> dict[str, Installed]:
        # In check mode, the run's bundle has not been transferred.
        absent = [] if self._check_mode else self.unavailable([*packages, *fetch])
        if lacking := missing(absent, self.installed([package.name for package in absent])):
            raise not_delivered(f"it has not received {', '.join(map(str, lacking))}")
        return super().reconcile(repositories, packages, hold, fetch)

    def renew_keys(self, repositories: Sequence[Repository]) -> None:
        """Signatures were verified when the bundle was built."""

    def repository_urls(self) -> list[str]:
        return self._site.repository_urls()

    @contextmanager
    def refreshed(self) -> Iterator[None]:
        with ExitStack() as stack:
            try:
                stack.enter_context(self._site.refreshed())
                self._uses_site = True
            except QuorumError as error:
                if error.code != "E2416":
                    raise
                self._uses_site = False
                problem = f"only the packages in kube_bundle are updated: {redact(error.problem)}"
                fix = "list only reachable mirrors in this host's apt sources, or install other updates yourself"
                self.warnings.append(str(QuorumError("W2460", problem, fix)))
            if not self._check_mode:
                self._store.disk.remove(_SITE_REFRESHED)
                if self._uses_site:
                    Path(self._store.disk.path(_SITE_REFRESHED)).touch()
            yield

    def updates(self) -> list[Update]:
        return sorted({*super().updates(), *(self._site.updates() if self._uses_site else ())})

    def download_updates(self, packages: Sequence[Package]) -> None:
        if self._uses_site:
            self._site.download_updates([])
        super().download_updates(packages)

    def install_updates(self) -> None:
        if self._uses_site:
            self._site.install_updates()
        super().install_updates()

    def newer_versions(self, name: str, repository: str) -> list[str]:
        with self._source() as options:
            return apt_updates.parse_newer_versions(self._checked("apt-cache", ["policy", name, *options]).stdout)

    def _write_repositories(self, repositories: list[Repository], present: list[str], refresh: bool) -> None:
        """The files are disabled. They only tell a reset which packages this collection has installed."""
        for repository in repositories:
            path = apt.sources_path(repository.name)
            text = self._store.disk.read(path)
            entry = apt.sources(repository, preinstalled(text) if HEADER in text.splitlines() else present)
            self._host.write_files([DesiredFile(self._store.disk.path(path), f"{entry}Enabled: no\n")])

    def _update(self, *options: str) -> None:
        """Each command gets a new index."""

    def _apt_get(self, arguments: list[str]) -> Result:
        with self._source() as options:
            return super()._apt_get([*arguments, *options])

    def _run(self, argv: list[str]) -> Result:
        if argv[0] != "apt-mark":
            return super()._run(argv)
        with self._source() as options:  # to hold a package that is not installed yet, it must be in an index
            return super()._run([*argv, *options])

    @contextmanager
    def _source(self) -> Iterator[list[str]]:
        """Options for a temporary repository of links into the store. apt verifies each digest again."""
        with tempfile.TemporaryDirectory(prefix="quorum-apt-") as directory:
            entries = []
            for package in self._available:
                link = Path(directory, f"{package['sha256']}.deb")
                link.symlink_to(self._store.path(package["sha256"]))
                entries.append(re.sub(r"(?m)^Filename: .*", f"Filename: {link.name}", package["control"]) + "\n\n")
            Path(directory, "Packages").write_text("".join(entries), encoding="utf-8")
            sources = {"bundle.list": f"deb [trusted=yes] file:{directory} ./\n"}
            indexes = apt_sandbox.indexes("", keep_log=not self._check_mode)
            with apt_sandbox.sources(sources, {}) as only_bundle, indexes as lists:
                # apt-cache does not know that flag.
                options = [*_OPTIONS, *(one for one in only_bundle if one != "--no-list-cleanup"), *lists]
                self._checked("apt-get", ["update", *options])
                yield options

    def _checked(self, command: str, arguments: list[str]) -> Result:
        result = self._run([command, *arguments])
        if not result.ok:
            raise apt.apt_error(f"{command} {arguments[0]}", result)
        return result

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The apt implementation of PackageManager."""

from __future__ import annotations

import glob
import os
import platform
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._host import files as host_files
from .._host import writeback
from .._host.configuration import HostConfig
from .._host.files import DesiredFile
from .._host.kernel import KernelView
from . import apt, apt_sandbox, apt_sources, apt_updates, signing_keys
from .apt_locks import retry_while_locked, wait_for_locks
from .apt_removal import Removal
from .package_manager import (
    HEADER,
    KUBERNETES,
    TRANSACTION_TIMEOUT,
    Installed,
    Package,
    PackageToRemove,
    Repository,
    Update,
    conflicts,
    installation_diff,
    missing,
    preinstalled,
    skipped_kubernetes,
)

JOURNAL = "/var/lib/dpkg/updates"
ARCHIVES = "/var/cache/apt/archives"

ENVIRONMENT = {
    "DEBIAN_FRONTEND": "noninteractive",
    "APT_LISTCHANGES_FRONTEND": "none",
    # This collection decides when services restart. needrestart only lists them.
    "NEEDRESTART_MODE": "l",
}
KEEP_CONFIGURATION = ("--force-confdef", "--force-confold")
_DPKG_OPTIONS = tuple(f"--option=Dpkg::Options::={option}" for option in KEEP_CONFIGURATION)
_UPGRADE = ("upgrade", "--yes", "--with-new-pkgs", "--no-install-recommends", "--fix-broken", "--no-remove")


class Apt:
    """Manages the repositories, packages and holds of a host."""

    def __init__(self, runner: Runner, check_mode: bool, lock_timeout: int, now: float) -> None:
        self._runner = runner
        self._check_mode = check_mode
        self._lock_timeout = lock_timeout
        self._now = now
        self._fetch_warnings: list[str] = []
        self._directory_options: list[str] = []
        self._needs_kubernetes = False
        self._excluded: list[str] = []
        self._unwritten_keys: dict[str, str] = {}
        self.warnings: list[str] = []
        self._host = HostConfig(runner, KernelView(), check_mode)
        self.changes, self.diff = self._host.changes, self._host.diff

    def installed(self, names: Sequence[str]) -> dict[str, Installed]:
        return apt.installed(self._runner, names)

    def reconcile(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> dict[str, Installed]:
        names = [package.name for package in packages]
        installed_before = self.installed(names)
        to_install = missing(packages, installed_before)
        if to_install and not self._check_mode:
            wait_for_locks(self._lock_timeout)
            to_install = missing(packages, self.installed(names))
        fetch_status = self.installed([package.name for package in fetch])
        to_fetch = missing(fetch, fetch_status)
        present = sorted(name for name, package in {**installed_before, **fetch_status}.items() if package.unpacked)
        self._needs_kubernetes = any(repository.name == KUBERNETES for repository in repositories)
        self._write_repositories(repositories, present, refresh=bool(to_install or to_fetch))
        if to_install:
            self._install(to_install)
        if to_fetch and not self._check_mode:
            self._fetch(to_fetch, updated=bool(to_install))
        installed_after = self.installed(sorted({*names, *hold}))
        self._hold(apt.not_held(hold, installed_after))
        return installed_after

    def renew_keys(self, repositories: Sequence[Repository]) -> None:
        for repository in repositories:
            path = apt.key_path(repository.name)
            if signing_keys.pinned_keys(_read(path), repository.key_fingerprint):
                text, warnings = signing_keys.renew(repository, _read(path), False, self._now, force=True)
                self.warnings += warnings
                self._host.write_files([DesiredFile(path, text)])
                if text != _read(path):
                    self._unwritten_keys[path] = text

    def repository_urls(self) -> list[str]:
        lines = self._apt_get(["update", "--print-uris"]).stdout.splitlines()
        return [line.split("'")[1] for line in lines if line.startswith("'")]

    @contextmanager
    def refreshed(self) -> Iterator[None]:
        with ExitStack() as stack:
            if self._check_mode:
                self._directory_options = stack.enter_context(apt_sandbox.indexes("*_*"))
                stack.callback(self._directory_options.clear)
            # By default an unreachable repository is only a warning, and the host would seem to be up to date.
            self._update("--option=APT::Update::Error-Mode=any")
            yield

    def exclude(self, names: Sequence[str]) -> None:
        # apt-get upgrade gives the packages on its command line exactly that version.
        self._excluded = [
            f"{name}={package.version}" for name, package in self.installed(names).items() if package.complete
        ]

    def updates(self) -> list[Update]:
        simulation = self._apt_get([*_UPGRADE, *self._excluded, "--simulate"]).stdout
        self.warnings += apt_updates.kept_back_warnings(simulation)
        return apt_updates.parse_simulation(simulation)

    def download_updates(self, packages: Sequence[Package]) -> None:
        if self._check_mode:
            return
        self._apt_get([*_UPGRADE, *self._excluded, "--download-only"])
        if packages:
            self._fetch(list(packages), updated=True)

    def install_updates(self) -> None:
        if not self._check_mode:
            wait_for_locks(self._lock_timeout)
            self._configure_pending()
        self.changes.extend(f"update {update}" for update in self.updates())
        if not self._check_mode:
            self._apt_get([*_UPGRADE, *self._excluded, *_DPKG_OPTIONS])

    def newer_versions(self, name: str, repository: str) -> list[str]:
        # Reading only one repository is fast even without apt's cache files, which would otherwise be rewritten.
        sources = (f"Etc::SourceList={apt.sources_path(repository)}", "Etc::SourceParts=/dev/null")
        options = [f"--option=Dir::{setting}" for setting in (*sources, "Cache::pkgcache=", "Cache::srcpkgcache=")]
        result = self._runner.run(["apt-cache", *self._directory_options, *options, "policy", name], timeout=60)
        if not result.ok:
            raise apt.apt_error("apt-cache policy", result)
        return apt_updates.parse_newer_versions(result.stdout)

    def offered(self, repository: Repository, names: Sequence[str]) -> dict[str, list[str]]:
        key_path = apt.key_path(repository.name)
        key, _warnings = signing_keys.renew(repository, _read(key_path), True, self._now)
        entry = {apt.sources_path(repository.name): apt.sources(repository)}
        with apt_sandbox.indexes("") as indexes, apt_sandbox.sources(entry, {key_path: key}) as sources:
            self._apt_get(["update", "--option=APT::Update::Error-Mode=any", *indexes, *sources])
            directories = (option for option in (*indexes, *sources) if option.startswith("--option"))
            listing = self._runner.run(["apt-cache", *directories, "madison", *names], timeout=60).stdout
        rows = [[field.strip() for field in line.split("|")] for line in listing.splitlines()]
        return {name: [row[1] for row in rows if row[0] == name] for name in names}

    def reboot_reason(self, disk: Disk) -> str:
        return apt_updates.reboot_reason(disk, platform.release())

    def skipped(self) -> list[str]:
        return []

    def module_packages(self, modules: Sequence[str]) -> list[Package]:
        return []  # the kernel's own package has all modules that a node needs

    def uninstall(self, names: Sequence[str], dry_run: bool = False) -> str:
        wait_for_locks(self._lock_timeout)
        argv = ["dpkg", "--remove", "--force-hold", "--force-remove-reinstreq", *["--dry-run"] * dry_run, *names]
        return result.reason() if names and not (result := self._run(argv)).ok else ""

    def purge(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> None:
        self.remove(Removal(self._runner, Disk()), unwanted, repositories)

    def remove(self, removal: Removal, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> None:
        plan = removal.plan(unwanted, repositories)
        if plan.packages and not self._check_mode:
            wait_for_locks(self._lock_timeout)
            self._configure_pending()
            plan = removal.plan(unwanted, repositories)
        self.changes.extend(plan.steps())
        self.diff.extend(plan.diff())
        if not self._check_mode:
            removal.apply(plan, self._apt_get)

    def _write_repositories(self, repositories: list[Repository], present: list[str], refresh: bool) -> None:
        keys = self._usable_keys(repositories, refresh)
        for repository in repositories:
            if key := keys[apt.key_path(repository.name)]:
                self._host.write_files([DesiredFile(apt.key_path(repository.name), key)])
            else:  # check mode could not download it
                self.changes.append(f"write {apt.key_path(repository.name)}")
            path = apt.sources_path(repository.name)
            text = host_files.read(path).content or ""
            # Without a managed sources file, the packages that are present were not installed by this collection.
            kept = preinstalled(text) if HEADER in text.splitlines() else present
            source_files = [file for file in map(host_files.read, apt_sources.files(Disk())) if file.content]
            files = [
                old.edited(apt_sources.disable_entries(old.path, old.content or "", repository)) for old in source_files
            ]
            self._host.write_files(files)
            self._host.write_files([DesiredFile(path, apt.sources(repository, kept))])

    def _usable_keys(self, repositories: list[Repository], refresh: bool) -> dict[str, str]:
        """The desired key files by path. Before an installation, apt tries new settings and expiring keys."""
        keys, untried, problems = {}, {}, []
        for repository in repositories:
            key_path, path = apt.key_path(repository.name), apt.sources_path(repository.name)
            key, warnings = signing_keys.renew(repository, _read(key_path), refresh, self._now, self._check_mode)
            keys[key_path] = key
            problems += warnings
            entry = apt.sources(repository, preinstalled(_read(path)))
            if refresh and key and (warnings or (key, entry) != (_read(key_path), _read(path))):
                untried[path] = entry
        # A rejected repository in /etc/apt would make every apt-get update fail. The host's Release files are needed,
        # because apt tolerates a rejected index if it has an earlier one.
        if untried:
            try:
                with apt_sandbox.indexes("*Release*") as options:
                    self._update_from(untried, keys, options)
            except QuorumError as error:
                if problems and error.fix == apt.EXPIRED_KEY_FIX:
                    problem = f"apt rejects an expired key. {' '.join(problems)}"
                    raise QuorumError("E2428", problem, error.fix) from error
                raise
        self.warnings += problems
        return keys

    def _update(self, *options: str) -> None:
        """Refresh the indexes. If that fails, try without old Kubernetes repositories, then without an unneeded one."""
        on_disk = {path: Disk().read(path) for path in apt_sources.files(Disk())}
        try:
            if self._unwritten_keys:
                self._update_from(on_disk, self._unwritten_keys, options)
            else:
                self._apt_get(["update", *options])
        except QuorumError as error:
            sources = {path: apt_sources.without_old_kubernetes(path, text) for path, text in on_disk.items()}
            if error.code == "E2416" and sources != on_disk:
                try:
                    return self._update_from(sources, self._unwritten_keys, options)
                except QuorumError as remaining:
                    error = remaining
            if error.code != "E2416" or self._needs_kubernetes or apt.sources_path(KUBERNETES) not in sources:
                raise error
            del sources[apt.sources_path(KUBERNETES)]
            self._update_from(sources, self._unwritten_keys, options)
            self.warnings.append(skipped_kubernetes(error))

    def _update_from(self, sources: Mapping[str, str], keys: Mapping[str, str], options: Sequence[str]) -> None:
        with apt_sandbox.sources(sources, keys) as replaced:
            self._apt_get(["update", *options, *replaced])

    def _install(self, packages: list[Package]) -> None:
        current = self.installed([package.name for package in packages])
        self.changes.extend(f"install {apt.argument(package)}" for package in packages)
        self.diff.append(installation_diff(packages, current))
        if self._check_mode:
            return
        self._configure_pending()
        if all(map(_is_downloaded, packages)):  # so a drained node does not wait for any repository
            with suppress(QuorumError):  # the indexes may be stale; the second attempt reports any error
                self._run_install(packages, current)
                return
            self._configure_pending()
        self._update()
        self._run_install(packages, current)

    def _run_install(self, packages: list[Package], current: Mapping[str, Installed]) -> None:
        options = ["--yes", "--no-install-recommends", "--fix-broken", apt.ALLOW_HELD, "--no-remove"]
        options += _DPKG_OPTIONS
        # apt allows downgrades only for a whole transaction, so packages that may be downgraded are installed first.
        present = {name for name, package in current.items() if package.unpacked}
        downgradable = [package for package in packages if package.allow_downgrade and package.name in present]
        remaining = [package for package in packages if package not in downgradable]
        if downgradable:
            self._apt_get(["install", *options, "--allow-downgrades", *map(apt.argument, downgradable)])
        if remaining:
            self._apt_get(["install", *options, *map(apt.argument, remaining)])

    def _fetch(self, packages: list[Package], updated: bool) -> None:
        """Download packages into apt's cache. This does not count as a change of the host."""
        if not updated:
            self._update()
        options = ["--yes", "--download-only", "--no-install-recommends", apt.ALLOW_HELD]
        options += ["--allow-downgrades"] if any(package.allow_downgrade for package in packages) else []
        # apt plans the removal of a held package only if the command line asks for it. A download removes nothing.
        conflicting = [name for package in packages for name in conflicts(self, package.name)]
        removals = [f"{name}-" for name, one in self.installed(conflicting).items() if one.held] if conflicting else []
        self._apt_get(["install", *options, *map(apt.argument, packages), *removals])

    def _configure_pending(self) -> None:
        """Configure packages that an interrupted run left half installed."""
        audit = self._runner.run(["dpkg", "--audit"], timeout=60)
        journal = os.listdir(JOURNAL) if os.path.isdir(JOURNAL) else []
        if audit.stdout.strip() or journal:
            self.changes.append("configure the packages that were left half installed")
            # Ignore a failure: apt-get may still replace the broken package with the desired version.
            self._run(["dpkg", *KEEP_CONFIGURATION, "--configure", "--pending"])

    def _apt_get(self, arguments: list[str]) -> Result:
        options = ["--quiet", "--option=Acquire::Retries=3", f"--option=DPkg::Lock::Timeout={self._lock_timeout}"]
        with writeback.batched_sync(self._runner, Disk(), "/usr", "/var/cache/apt"):
            result = self._run(["apt-get", *options, *self._directory_options, *arguments])
        if not result.ok:
            raise apt.apt_error(f"apt-get {arguments[0]}", result, self._fetch_warnings)
        self._fetch_warnings += apt.fetch_warnings(result)
        return result

    def _run(self, argv: list[str]) -> Result:
        return retry_while_locked(
            lambda: self._runner.run(argv, None, ENVIRONMENT, TRANSACTION_TIMEOUT), self._lock_timeout
        )

    def _hold(self, names: list[str]) -> None:
        if not names:
            return
        self.changes.append(f"hold {', '.join(names)}")
        if self._check_mode:
            return
        result = self._run(["apt-mark", "hold", *names])
        if not result.ok:
            raise apt.apt_error("apt-mark hold", result)


def _is_downloaded(package: Package) -> bool:
    """Whether apt's cache has the package. Only a refresh finds the newest release of a pattern such as 2.3.*."""
    return package.version.endswith("-*") and bool(glob.glob(f"{ARCHIVES}/{package.name}_{package.version}_*.deb"))


def _read(path: str) -> str:
    return host_files.read(path).content or ""

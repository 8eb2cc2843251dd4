# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The dnf implementation of PackageManager."""

from __future__ import annotations

import os
import platform
import re
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from fnmatch import fnmatchcase

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._core.waiter import wait_until
from .._host import writeback
from .._host.configuration import HostConfig
from .._host.files import DesiredFile
from .._host.kernel import KernelView
from . import dnf, rpm, signing_keys
from .dnf_removal import DnfRemoval, imported_keys
from .package_manager import (
    KUBERNETES,
    TRANSACTION_TIMEOUT,
    Installed,
    Package,
    PackageToRemove,
    Repository,
    Update,
    installation_diff,
    missing,
    preinstalled,
    skipped_kubernetes,
)

_OPTIONS = ("--color=never", "--debuglevel=2", "--setopt=exit_on_lock=1", "--setopt=install_weak_deps=0")
# Without keepcache, the next transaction would delete the downloads.
_DOWNLOAD = ("--downloadonly", "--setopt=keepcache=1")
# If an unreachable repository were skipped, the host would seem to be up to date.
_SKIP_NONE = "--setopt=*.skip_if_unavailable=0"
_MATCHED = "kernel-modules-extra-matched"  # since RHEL 10.1


class Dnf:
    """Manages the repositories, packages and holds of a host."""

    def __init__(self, runner: Runner, kernel: KernelView, check_mode: bool, lock_timeout: int, now: float) -> None:
        self._runner, self._kernel, self._disk = runner, kernel, kernel.disk
        self._check_mode, self._lock_timeout, self._now = check_mode, lock_timeout, now
        self._cache_options: list[str] = []
        self._needs_kubernetes = False
        self._held: set[str] = set()
        self._host = HostConfig(runner, kernel, check_mode)
        self.changes, self.diff = self._host.changes, self._host.diff
        self._excluded: set[str] = set()
        self.warnings: list[str] = []

    def installed(self, names: Sequence[str]) -> dict[str, Installed]:
        return dnf.installed(self._runner, self._disk, names)

    def reconcile(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> dict[str, Installed]:
        before = self.installed([package.name for package in (*packages, *fetch)])
        to_install, to_fetch = missing(packages, before), missing(fetch, before)
        side_by_side = rpm.query(self._runner, [one.name for one in to_install if rpm.is_kernel(one.name)])
        to_install = [one for one in to_install if one.version not in side_by_side.get(one.name, ())]
        to_hold = sorted(set(hold) - dnf.held(self._disk))
        self._held.update(hold)
        self._needs_kubernetes = any(repository.name == KUBERNETES for repository in repositories)
        adapted = list(map(dnf.adapt, repositories))
        keys = [self._desired_key(repository, bool(to_install or to_fetch)) for repository in adapted]
        for repository, key in zip(adapted, keys):
            self._write_repository(repository, key, sorted(before))
        self._hold(to_hold, [repository.name for repository in repositories])
        if to_install:
            self.changes.extend(f"install {package}" for package in to_install)
            self.diff.append(installation_diff(to_install, before))
        if not self._check_mode:
            if to_install or to_fetch:
                self._install(to_install, to_fetch, before)
            if hold and (to_install or to_hold):
                self._check_holds(hold)
        return self.installed(sorted({*(package.name for package in packages), *hold}))

    def renew_keys(self, repositories: Sequence[Repository]) -> None:
        for repository in map(dnf.adapt, repositories):
            if signing_keys.pinned_keys(self._disk.read(dnf.key_path(repository.name)), repository.key_fingerprint):
                self._write_key(repository, self._desired_key(repository, for_install=False, force=True))

    def skipped(self) -> list[str]:
        return []

    def module_packages(self, modules: Sequence[str]) -> list[Package]:
        if not modules:
            return []
        running, (extra, without_extra) = rpm.parse_kernel(platform.release())[1], self._kernels_without_extra()
        needs: dict[str, Sequence[str]] = {running: [name for name in modules if not self._kernel.has_module(name)]}
        needs.update({one: modules for one in sorted(without_extra) if rpm.sort_key(one) > rpm.sort_key(running)})
        modinfo = {one: ["modinfo", "-k", platform.release().replace(running, one)] for one in needs}
        # The version is given, because dnf would choose the modules of the newest kernel.
        return [
            Package(extra, version, allow_downgrade=True)
            for version, names in needs.items()
            if not all(self._runner.run([*modinfo[version], name], timeout=30).ok for name in names)
        ]

    def repository_urls(self) -> list[str]:
        texts = (self._disk.read(f"{dnf.DIRECTORY}/{name}") for name in self._disk.names(dnf.DIRECTORY))
        return [url for text in texts for url in re.findall(r"https?://[^\s,]+", re.sub("#.*", "", text))]

    @contextmanager
    def refreshed(self) -> Iterator[None]:
        with tempfile.TemporaryDirectory(prefix="quorum-dnf-") as directory:
            self._cache_options = [f"--setopt=cachedir={directory}"] if self._check_mode else []
            try:
                self._refresh()
                yield
            finally:
                self._cache_options = []

    def exclude(self, names: Sequence[str]) -> None:
        self._excluded = set(names)

    def updates(self) -> list[Update]:
        new = dnf.transaction(self._upgrade("--assumeno").stdout, "Installing", "Upgrading")
        old = rpm.query(self._runner, list(new))
        return [Update(name, old.get(name, [""])[0], new[name], rpm.is_kernel(name)) for name in sorted(new)]

    def download_updates(self, packages: Sequence[Package]) -> None:
        if self._check_mode:
            return
        self._upgrade(*_DOWNLOAD)
        if packages:
            self._dnf(["install", self._ignore_holds(), *_DOWNLOAD, *self._resolve(packages, {})])

    def install_updates(self) -> None:
        if not self._check_mode and self._dnf(["repoquery", "--quiet", "--duplicates"]).stdout.strip():
            self._finish_interrupted()
        self.changes.extend(f"update {update}" for update in self.updates())
        if not self._check_mode:
            self._upgrade()

    def newer_versions(self, name: str, repository: str) -> list[str]:
        current = self.installed([name]).get(name)
        if current is None or repository not in dnf.managed(self._disk):
            return []
        options = ("--cacheonly", "--noplugins", f"--repo={dnf.PREFIX}{repository}", "--setopt=*.skip_if_unavailable=1")
        versions = self._available([name], *options).get(name, [])
        return [version for version in versions if rpm.sort_key(version) > rpm.sort_key(current.version)]

    def offered(self, repository: Repository, names: Sequence[str]) -> dict[str, list[str]]:
        with tempfile.TemporaryDirectory(prefix="quorum-dnf-") as directory:
            with open(f"{directory}/probe.repo", "w", encoding="utf-8") as file:  # a URL may contain a password
                file.write(dnf.repository_text(dnf.adapt(repository)._replace(name="probe"), ()))
            return self._available(names, f"--setopt=reposdir={directory}", f"--setopt=cachedir={directory}")

    def reboot_reason(self, disk: Disk) -> str:
        return rpm.reboot_reason(self._runner, disk, platform.release())

    def uninstall(self, names: Sequence[str], dry_run: bool = False) -> str:
        argv = ["rpm", "--erase", *["--test"] * dry_run, *names]
        return (
            result.reason() if names and not (result := self._runner.run(argv, timeout=TRANSACTION_TIMEOUT)).ok else ""
        )

    def purge(self, unwanted: Sequence[PackageToRemove], repositories: Sequence[str]) -> None:
        removal = DnfRemoval(self._runner, self._disk, self._dnf)
        plan = removal.plan(unwanted, repositories)
        self.changes.extend(plan.steps())
        self.diff.extend(plan.diff())
        if not self._check_mode:
            removal.apply(plan, self._dnf)

    def _kernels_without_extra(self) -> tuple[str, set[str]]:
        """The name of the package with the extra modules, and the versions of the installed kernels that lack it."""
        core, extra = (f"{rpm.parse_kernel(platform.release())[0]}-{part}" for part in ("core", "modules-extra"))
        found = rpm.query(self._runner, [core, extra])
        return extra, set(found.get(core, ())) - set(found.get(extra, ()))

    def _matched_modules(self) -> list[str]:
        """With this package, every kernel requires its extra modules. So those of old kernels must be available too."""
        extra, without_extra = self._kernels_without_extra()
        available = self._available([extra, _MATCHED])
        versions = available.get(_MATCHED, []) if without_extra.issubset(available.get(extra, ())) else []
        return [f"{_MATCHED}-{version}" for version in versions[:1]]

    def _refresh(self) -> None:
        try:
            self._dnf(["makecache", "--refresh", _SKIP_NONE])
        except QuorumError as error:
            if error.code != "E2416" or not self._may_skip_kubernetes():
                raise
            self._dnf(["makecache", "--refresh", _SKIP_NONE, f"--disablerepo={dnf.PREFIX}{KUBERNETES}"])
            self.warnings.append(skipped_kubernetes(error))

    def _may_skip_kubernetes(self) -> bool:
        return not self._needs_kubernetes and KUBERNETES in dnf.managed(self._disk)

    def _desired_key(self, repository: Repository, for_install: bool, force: bool = False) -> str:
        current = self._disk.read(dnf.key_path(repository.name))
        key, warnings = signing_keys.renew(repository, current, for_install, self._now, self._check_mode, force)
        self.warnings += warnings
        return key

    def _write_repository(self, repository: Repository, key: str, present: list[str]) -> None:
        text = dnf.managed(self._disk).get(repository.name, "")
        # Without a managed file, the packages that are present were not installed by this collection.
        kept = preinstalled(text) if text else present
        new = _key_packages(repository, key) - {*kept, *imported_keys(self._disk, repository.name)}
        kept = [*kept, *(name for name in sorted(new) if rpm.query(self._runner, [name]))]
        self._write_key(repository, key)
        content = dnf.with_excludes(dnf.repository_text(repository, kept), {*dnf.excludes(text), *self._held})
        self._write(dnf.repository_path(repository.name), content)

    def _write_key(self, repository: Repository, key: str) -> None:
        path = dnf.key_path(repository.name)
        if not key:  # check mode could not download it
            self.changes.append(f"write {path}")
        elif key != self._disk.read(path):
            self._replace_key(path, key, {*_key_packages(repository, key), *imported_keys(self._disk, repository.name)})

    def _replace_key(self, path: str, text: str, outdated: Iterable[str]) -> None:
        """rpm never updates an imported key, so it is erased first. After an interruption, dnf imports the file."""
        for key in () if self._check_mode else outdated:
            if rpm.query(self._runner, [key]):
                self._run(["rpm", "--erase", "--allmatches", key])
        self._write(path, text)
        if not self._check_mode:
            self._run(["rpm", "--import", self._disk.path(path)])

    def _hold(self, names: list[str], written: Sequence[str]) -> None:
        repositories = dnf.managed(self._disk)
        if names and (repositories or written):
            self.changes.append(f"hold {', '.join(names)}")
            for name in sorted(repositories.keys() - written):
                self._write(dnf.repository_path(name), dnf.with_excludes(repositories[name], names))

    def _check_holds(self, names: Sequence[str]) -> None:
        offered = self._dnf(["repoquery", "--quiet", "--queryformat=%{repoid}\t%{name}", *names]).stdout
        for repository, packages in rpm.parse_versions(offered).items():
            self.warnings.append(
                f"W2940 dnf upgrade could replace held packages from the repository {repository}. "
                f"Fix: add excludepkgs={','.join(sorted(packages))} to its section in {dnf.DIRECTORY}, or disable it"
            )

    def _write(self, path: str, content: str) -> None:
        self._host.write_files([DesiredFile(self._disk.path(path), content)])

    def _install(self, packages: list[Package], fetch: list[Package], current: dict[str, Installed]) -> None:
        resolved = self._resolve([*packages, *fetch], current, "--refresh")
        if not all(package.complete for package in current.values()):
            self._finish_interrupted()
        if packages:
            samples = [dnf.SAMPLE_FILES[one.name] for one in packages if one.name in dnf.SAMPLE_FILES]
            new_samples = [path for path in samples if not self._disk.exists(path)]
            matched = self._matched_modules() if any(one.name.endswith("-modules-extra") for one in packages) else []
            self._dnf(["install", self._ignore_holds(), *resolved[: len(packages)], *matched])
            for path in new_samples:
                self._disk.remove(path)
        if fetch:
            self._dnf(["install", self._ignore_holds(), *_DOWNLOAD, *resolved[len(packages) :]])

    def _resolve(self, packages: Sequence[Package], current: dict[str, Installed], *options: str) -> list[str]:
        """The newest match of each package as an argument. Given a pattern, dnf would downgrade without asking."""
        names = [dnf.PACKAGE_NAMES.get(package.name, package.name) for package in packages]
        available = self._available(names, *options)
        return [
            f"{name}-{_choose(package, available.get(name, []), current.get(package.name))}"
            for name, package in zip(names, packages)
        ]

    def _available(self, names: Sequence[str], *options: str) -> dict[str, list[str]]:
        query = ["--quiet", f"--archlist={platform.machine()},noarch", "--queryformat=%{name}\t%{evr}"]
        return rpm.parse_versions(self._dnf(["repoquery", self._ignore_holds(), *query, *options, *names]).stdout)

    def _finish_interrupted(self) -> None:
        """Reinstall the new version of each package whose old version is still registered, and remove the old one."""
        self.changes.append("finish an interrupted transaction")
        self._dnf(["remove", self._ignore_holds(), "--duplicates", "--noautoremove"])

    def _ignore_holds(self) -> str:
        return "--setopt=disable_excludes=" + ",".join(dnf.PREFIX + name for name in dnf.managed(self._disk))

    def _upgrade(self, *options: str) -> Result:
        """Held packages are excluded in all repositories, and updates that need a newer one are skipped."""
        excluded = (f"--exclude={name}" for name in sorted(self._held | self._excluded | dnf.held(self._disk)))
        return self._dnf(["upgrade", "--nobest", *excluded, *options])

    def _dnf(self, arguments: list[str]) -> Result:
        with tempfile.TemporaryDirectory(prefix="quorum-dnf-") as directory:
            options = [*_OPTIONS, *self._cache_options, *([f"--setopt=logdir={directory}"] if self._check_mode else [])]
            if _SKIP_NONE not in arguments and self._may_skip_kubernetes():
                options.append(f"--setopt={dnf.PREFIX}{KUBERNETES}.skip_if_unavailable=1")
            options += [] if "--assumeno" in arguments else ["--assumeyes"]
            with writeback.batched_sync(self._runner, self._disk, "/usr", "/var/cache"):
                return self._run(["dnf", *arguments, *options])

    def _run(self, argv: list[str]) -> Result:
        # If no_proxy is empty, libcurl reads NO_PROXY, which the runner sets to bypass all proxies.
        environment = {"NO_PROXY": os.environ.get("no_proxy", "")}
        result = wait_until(
            lambda: self._runner.run(argv, None, environment, TRANSACTION_TIMEOUT),
            dnf.lock_errors,
            self._lock_timeout,
            "E2415",
            "wait for the other dnf or rpm process to finish, then run again",
            interval=2.0,
        )
        if not (result.ok or ("--assumeno" in argv and dnf.was_declined(result))):
            raise dnf.dnf_error(" ".join(argv[:2]), result)
        return result


def _key_packages(repository: Repository, key: str) -> set[str]:
    return set(map(dnf.key_package, signing_keys.pinned_keys(key, repository.key_fingerprint)))


def _choose(package: Package, available: Sequence[str], current: Installed | None) -> str:
    version = next((one for one in available if fnmatchcase(one, package.version or "*")), "")
    if not version:
        problem = f"no repository has {package} (available: {', '.join(available[:3]) or 'none'})"
        if rpm.is_kernel(package.name):
            raise QuorumError("E2941", problem, "run dnf upgrade on this host, reboot it, then run again")
        raise QuorumError("E2416", problem, "correct the name or the version, or enable its repository, such as EPEL")
    if current and not package.allow_downgrade and rpm.sort_key(version) < rpm.sort_key(current.version):
        problem = f"{package.name} {current.version} is installed, and is not downgraded to {version}"
        raise QuorumError("E2416", problem, "use the installed version")
    return version

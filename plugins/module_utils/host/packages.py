# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The packages, repositories and holds of one host, as apt and dpkg change them."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence

from ..core.disk import Disk
from ..core.module import Json
from ..core.runner import Result, Runner
from . import apt, apt_keys, apt_sources, writeback
from . import files as host_files
from . import proxy as host_proxy
from .apt import Installed, Package, Repository
from .apt_locks import run_patiently, wait_for_locks
from .apt_removal import Removal, Unwanted
from .configuration import HostConfig
from .files import WantedFile
from .kernel import KernelView

JOURNAL = "/var/lib/dpkg/updates"
TRANSACTION_TIMEOUT = 1800.0

ENVIRONMENT = {
    "DEBIAN_FRONTEND": "noninteractive",
    "APT_LISTCHANGES_FRONTEND": "none",
    # This collection decides when services restart. needrestart only lists them.
    "NEEDRESTART_MODE": "l",
}
KEEP_CONFIGURATION = ("--force-confdef", "--force-confold")


class Apt:
    """Manages the repositories, packages and holds of a host."""

    def __init__(self, runner: Runner, check_mode: bool, lock_timeout: int, now: float) -> None:
        self._runner = runner
        self._check_mode = check_mode
        self._lock_timeout = lock_timeout
        self._now = now
        self._unfetched: list[str] = []
        self.warnings: list[str] = []
        self._host = HostConfig(runner, KernelView(), check_mode)
        self.changes, self.diff = self._host.changes, self._host.diff

    def settle(
        self, repositories: list[Repository], packages: list[Package], hold: list[str], fetch: Sequence[Package] = ()
    ) -> dict[str, Installed]:
        """Write repositories, install and download packages, then hold them. Returns what is installed afterwards."""
        names = [package.name for package in packages]
        before = apt.installed(self._runner, names)
        needed = apt.missing(packages, before)
        if needed and not self._check_mode:
            wait_for_locks(self._lock_timeout)
            needed = apt.missing(packages, apt.installed(self._runner, names))
        fetched = apt.installed(self._runner, [package.name for package in fetch])
        later = apt.missing(fetch, fetched)
        there = sorted(name for name, package in {**before, **fetched}.items() if package.unpacked)
        self._write_repositories(repositories, there, refresh=bool(needed or later))
        if needed:
            self._install(needed)
        if later and not self._check_mode:
            self._fetch(later, updated=bool(needed))
        seen = apt.installed(self._runner, sorted({*names, *hold}))
        self._hold(apt.unheld(hold, seen))
        return seen

    def remove(self, removal: Removal, unwanted: Sequence[Unwanted], repositories: Sequence[str]) -> None:
        """Purge packages that this collection installed, then what they leave, then their repositories."""
        plan = removal.plan(unwanted, repositories)
        if plan.packages and not self._check_mode:
            wait_for_locks(self._lock_timeout)
            self._repair()
            plan = removal.plan(unwanted, repositories)
        described = plan.described()
        self.changes.extend(described)
        if described:
            self.diff.append({"before": "".join(f"{line}\n" for line in described), "after": ""})
        if not self._check_mode:
            removal.carry_out(plan, self._apt_get)

    def _write_repositories(self, repositories: list[Repository], there: list[str], refresh: bool) -> None:
        for repository in repositories:
            self._write_key(repository, refresh)
            text = host_files.read(apt.sources_path(repository.name)).content or ""
            # Without the file, all these packages were there before the repository.
            earlier = apt.earlier(text) if apt.HEADER in text.splitlines() else there
            seen = [host_files.read(path) for path in apt_sources.files(Disk())]
            texts = [apt_sources.turned_off(one.path, one.content or "", repository) for one in seen]
            self._host.write_files(
                [
                    WantedFile(one.path, new, one.mode, one.owner, one.group)
                    for one, new in zip(seen, texts)
                    if one.content
                ]
            )
            self._host.write_files([WantedFile(apt.sources_path(repository.name), repository.sources(earlier))])

    def _write_key(self, repository: Repository, refresh: bool) -> None:
        text = host_files.read(apt.key_path(repository.name)).content or ""
        if self._check_mode and not apt_keys.trusted(text, repository.key_fingerprint):
            self.changes.append(f"write {apt.key_path(repository.name)}")
            return
        text, warnings = apt_keys.renew(repository, text, refresh and not self._check_mode, self._now)
        self.warnings += warnings
        self._host.write_files([WantedFile(apt.key_path(repository.name), text)])

    def _install(self, packages: list[Package]) -> None:
        before = apt.installed(self._runner, [package.name for package in packages])
        self.changes.extend(f"install {package.argument}" for package in packages)
        self.diff.append(
            {
                "before_header": "installed packages",
                "after_header": "installed packages",
                "before": "".join(f"{name} {seen.version} ({seen.status})\n" for name, seen in before.items()),
                "after": "".join(f"{package.name} {package.version or '(newest)'}\n" for package in packages),
            }
        )
        if self._check_mode:
            return
        self._repair()
        self._apt_get(["update"])
        options = ["--yes", "--no-install-recommends", "--fix-broken", apt.ALLOW_HELD, "--no-remove"]
        options += [f"--option=Dpkg::Options::={option}" for option in KEEP_CONFIGURATION]
        # apt allows downgrades only for a whole transaction, so the packages that may need one get their own.
        present = {name for name, seen in before.items() if seen.unpacked}
        replacing = [package for package in packages if package.allow_downgrade and package.name in present]
        others = [package for package in packages if package not in replacing]
        if replacing:
            self._apt_get(["install", *options, "--allow-downgrades", *(package.argument for package in replacing)])
        if others:
            self._apt_get(["install", *options, *(package.argument for package in others)])

    def _fetch(self, packages: list[Package], updated: bool) -> None:
        """Download packages into apt's cache. This does not count as a change of the host."""
        if not updated:
            self._apt_get(["update"])
        options = ["--yes", "--download-only", "--no-install-recommends", apt.ALLOW_HELD]
        options += ["--allow-downgrades"] if any(package.allow_downgrade for package in packages) else []
        self._apt_get(["install", *options, *(package.argument for package in packages)])

    def _repair(self) -> None:
        """Configure packages that an interrupted run left half installed."""
        audit = self._runner.run(["dpkg", "--audit"], timeout=60)
        journal = os.listdir(JOURNAL) if os.path.isdir(JOURNAL) else []
        if audit.stdout.strip() or journal:
            self.changes.append("configure the packages that were left half installed")
            # Ignore a failure: apt-get may still replace the broken package by the wanted version.
            self._run(["dpkg", *KEEP_CONFIGURATION, "--configure", "--pending"])

    def _apt_get(self, arguments: list[str]) -> Result:
        options = ["--quiet", "--option=Acquire::Retries=3", f"--option=DPkg::Lock::Timeout={self._lock_timeout}"]
        with writeback.in_portions(self._runner, Disk(), "/usr", "/var/cache/apt"):
            result = self._run(["apt-get", *options, *arguments])
        if not result.ok:
            raise apt.apt_error(f"apt-get {arguments[0]}", result, self._unfetched)
        self._unfetched += apt.unfetched(result)
        return result

    def _run(self, argv: list[str]) -> Result:
        return run_patiently(lambda: self._runner.run(argv, None, ENVIRONMENT, TRANSACTION_TIMEOUT), self._lock_timeout)

    def _hold(self, names: list[str]) -> None:
        if not names:
            return
        self.changes.append(f"hold {', '.join(names)}")
        if self._check_mode:
            return
        result = self._run(["apt-mark", "hold", *names])
        if not result.ok:
            raise apt.apt_error("apt-mark hold", result)


def install(host: Apt, parameters: Json, proxy: Mapping[str, str]) -> dict[str, Installed]:
    """Do what a task asks for, with downloads through this proxy. Returns what is installed afterwards."""
    repositories = [Repository(**entry) for entry in parameters["repositories"]]
    urls = [url for one in repositories for url in (*one.uris, one.key_url)]
    os.environ.update(host_proxy.environment(proxy, urls))
    packages, fetch = ([Package(**entry) for entry in parameters[option]] for option in ("packages", "fetch"))
    return host.settle(repositories, packages, parameters["hold"], fetch)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds a system's debs as a flat apt repository. apt resolves them as if nothing were installed, and verifies them."""

import hashlib
import re
import shutil
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from ...module_utils._core.errors import QuorumError
from ...module_utils._distro import apt
from ...module_utils._distro.package_manager import Package
from . import systems
from .manifest import File, System
from .workspace import Workspace, pool_path, public_text, public_url, run, unavailable

PROGRAMS = ("apt-get",)
# All other settings of this machine are ignored, including its hooks and any that allow unsigned repositories.
_INHERITED = re.compile(r'^Acquire::(?:https?::|Check-Valid-Until|Check-Date|ForceIPv)\S* "[^"]+";\n', re.M | re.I)
_URI = re.compile(r"^'(\S+)' (([^_\s]+)_([^_\s]+)_\S+) \d", re.MULTILINE)
_REPLACED_FIELDS = re.compile(r"^(?:Filename|Size|MD5sum|SHA\d+|Phased-Update-Percentage): .*\n", re.M | re.I)


class _Deb(NamedTuple):
    package: Package
    url: str
    file: str


class _Apt:
    """apt with a root directory of its own, so that it needs no privileges and leaves this machine unchanged."""

    def __init__(self, workspace: Workspace, target: systems.Target) -> None:
        self.root, self._system = workspace.directory(), target.system
        for directory in ("etc/apt/sources.list.d", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial"):
            (self.root / directory).mkdir(parents=True)
        (self.root / "status").touch()
        self._key_warnings: list[str] = []
        for number, repository in enumerate(target.repositories):
            key, warnings = systems.signing_key(workspace, repository)
            self._key_warnings += warnings
            text = apt.sources(repository).replace(apt.key_path(repository.name), str(key))
            (self.root / f"etc/apt/sources.list.d/{number}.sources").write_text(text, encoding="utf-8")
        settings = {
            "Dir": self.root,
            "Dir::State::status": self.root / "status",
            "APT::Architecture": target.system.architecture,
            "APT::Architectures": target.system.architecture,
            "APT::Install-Recommends": "false",
            "APT::Get::Always-Include-Phased-Updates": "true",
            "APT::Sandbox::User": "root",  # _apt cannot enter the private directory; no effect for other users
            "APT::Update::Error-Mode": "any",
            "Acquire::Languages": "none",
            "Acquire::Retries": "3",
        }
        lines = [f'{name} "{value}";\n' for name, value in settings.items()]
        lines += _INHERITED.findall(run(["apt-config", "dump"]).stdout)
        if workspace.cas:
            inherited = re.search(r'^Acquire::https::CaInfo "(.+)"', "".join(lines), re.M | re.I)
            ca_file = workspace.ca_file(inherited[1] if inherited else "")
            lines.append(f'Acquire::https::CaInfo "{ca_file}";\n')
        (self.root / "apt.conf").write_text("".join(lines), encoding="utf-8")

    def run(self, *argv: str) -> str:
        result = run(argv, env={"APT_CONFIG": str(self.root / "apt.conf")}, cwd=self.root)
        if not result.ok:
            error = apt.apt_error(" ".join(argv[:2]), result)
            if error.fix == apt.EXPIRED_KEY_FIX:
                details = public_text(" ".join(self._key_warnings) or error.problem)
                raise QuorumError("E2428", f"apt on this machine rejects an expired key. {details}", error.fix)
            reason = error.problem + "".join(result.stdout.partition(" unmet dependencies:")[1:])
            fix = "check the inventory's packages, repositories and keys, kube_bundle_systems and bundle_repositories"
            raise unavailable(f"the packages for {self._system.name}", reason, fix)
        return result.stdout

    def resolve(self, packages: Sequence[Package]) -> set[_Deb]:
        """These packages and all their dependencies. Conflicting ones may be meant for different hosts."""
        if len({package.name for package in packages}) == len(packages):
            try:
                uris = _URI.findall(self.run("apt-get", "install", "--print-uris", "--yes", "--", *map(str, packages)))
                return {_Deb(Package(name, unquote(version)), url, file) for url, file, name, version in uris}
            except QuorumError:
                if len(packages) == 1:
                    raise
        return {deb for package in packages for deb in self.resolve([package])}

    def records(self, debs: Sequence[_Deb]) -> dict[Package, str]:
        output = self.run("apt-cache", "show", *(str(deb.package) for deb in debs))
        records = [f"{record}\n" for record in output.strip().split("\n\n")]
        return {Package(_field(record, "Package"), _field(record, "Version")): record for record in reversed(records)}


def add(workspace: Workspace, target: systems.Target) -> System:
    client = _Apt(workspace, target)
    client.run("apt-get", "update")
    debs = sorted(client.resolve(target.packages))
    records = client.records(debs)
    paths = {deb: pool_path(_field(records[deb.package], "SHA256"), unquote(deb.file)) for deb in debs}
    if new := [deb for deb in debs if not (workspace.root / paths[deb]).exists()]:
        workspace.report(f"  downloading {len(new)} packages")
        client.run("apt-get", "download", *(str(deb.package) for deb in new))
        paths.update({deb: workspace.add_package(client.root / deb.file, unquote(deb.file)) for deb in new})
    shutil.rmtree(client.root)

    index = "\n".join(_index_entry(records[deb.package], workspace.root / paths[deb]) for deb in debs)
    files = (File(deb.package.name, deb.package.version, public_url(deb.url), paths[deb]) for deb in debs)
    return replace(target.system, packages=tuple(files), indexes=_write_indexes(workspace, target.system, index))


def _field(record: str, name: str) -> str:
    match = re.search(rf"^{name}: (.*)", record, re.MULTILINE)
    return match[1] if match else ""


def _index_entry(record: str, deb: Path) -> str:
    sha256 = deb.parent.name
    location = f"Filename: pool/{sha256}/{deb.name}\nSize: {deb.stat().st_size}\nSHA256: {sha256}\n"
    return _REPLACED_FIELDS.sub("", record) + location


def _write_indexes(workspace: Workspace, system: System, index: str) -> tuple[str, ...]:
    """The Release file has no expiry, and a date that is in the past on every host."""
    packages = index.encode(errors="replace")
    release = (
        "Origin: quorum.kubernetes\nDate: Sat, 01 Jan 2000 00:00:00 UTC\n"
        f"SHA256:\n {hashlib.sha256(packages).hexdigest()} {len(packages)} Packages\n"
    )
    contents = {"Packages": packages, "Release": release.encode()}
    return tuple(workspace.write(f"packages/{system.name}/{name}", data) for name, data in contents.items())

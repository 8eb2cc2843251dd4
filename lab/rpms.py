# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds signed rpm packages and dnf repositories."""

import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from lab import system
from lab.cache import MIRROR, fingerprint, new_directory
from lab.openpgp import SigningKey
from lab.process import run

NEEDS = {"rpmbuild": "rpm", "createrepo_c": "createrepo-c"}
KEY_FILE = "repodata/repomd.xml.key"


@dataclass(frozen=True)
class Rpm:
    """`version` includes the release. `tags` are lines of the spec's preamble, and `files` has contents by path."""

    name: str
    version: str
    tags: tuple[str, ...] = ()
    files: Mapping[str, str | Path] = field(default_factory=dict)
    scripts: Mapping[str, str] = field(default_factory=dict)


def spec(package: Rpm) -> str:
    """Render the spec file. Files in /etc are configuration files."""
    version, release = package.version.split("-")
    lines = [f"Name: {package.name}", f"Version: {version}", f"Release: {release}", "Summary: Built by the lab"]
    lines += ["License: see upstream", "AutoReqProv: no", *package.tags, "%description", "Only for tests."]
    lines += ["%install", "cp -al %{_topdir}/root/. %{buildroot}"]
    lines += [f"%{name}\n{script}" for name, script in package.scripts.items()]
    lines += ["%files", *(f"{'%config(noreplace) ' * path.startswith('etc/')}/{path}" for path in package.files)]
    return "\n".join(lines) + "\n"


def build(package: Rpm, key: SigningKey) -> Path:
    """Return the signed package, building it unless it is cached."""
    recipe = fingerprint(spec(package), repr(package.files), key.fingerprint())
    target = MIRROR / "rpms" / f"{package.name}-{package.version}-{recipe}"
    if not target.is_dir():
        with new_directory(target) as work:
            top = work / "top"
            _lay_out(package, top / "root")
            (top / "spec").write_text(spec(package), encoding="utf-8")
            macros = (f"_topdir {top}", f"_dbpath {top}/db", "_binary_payload w1.zstdio", "_build_id_links none")
            defines = [f"--define={macro}" for macro in (*macros, "__os_install_post %{nil}", "debug_package %{nil}")]
            run(["rpmbuild", "-bb", *defines, str(top / "spec")])
            (built,) = top.glob("RPMS/*/*.rpm")
            key.sign_rpm(built.rename(work / built.name))
            shutil.rmtree(top)
    return next(target.glob("*.rpm"))


def _lay_out(package: Rpm, root: Path) -> None:
    root.mkdir(parents=True)
    for name, source in package.files.items():
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(source.read_bytes() if isinstance(source, Path) else source.encode())
        path.chmod(0o755 if "bin/" in name else 0o644)


def publish(directory: Path, packages: Sequence[Rpm], key: SigningKey) -> None:
    """Add packages to the repository in this directory. Other versions stay. The caller holds a lock."""
    system.ensure(NEEDS)
    built = {path.name: path for path in (build(package, key) for package in packages)}
    published = {path.name: path for path in directory.glob("*.rpm")}
    if all(name in published and path.samefile(published[name]) for name, path in built.items()):
        return
    with new_directory(directory) as work:
        for name, path in {**published, **built}.items():
            (work / name).hardlink_to(path)
        run(["createrepo_c", "--no-database", str(work)])
        (work / KEY_FILE).write_text(key.armored(), encoding="utf-8")

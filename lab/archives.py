# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The release archives that roles download, and their checksum files."""

import hashlib
import tarfile
from collections.abc import Mapping
from pathlib import Path

from lab import build, sources
from lab.cache import new_directory
from lab.repository import FILES
from lab.sources import Release

ETCD_PATH = "etcd-io/etcd/releases/download"


def publish_etcd(release: Release, architecture: str) -> str:
    """Publish etcd's release archive under its upstream path, and return its SHA-256."""
    name = f"etcd-v{release.etcd}-linux-{architecture}"
    programs = sorted(build.programs(sources.etcd(release)).iterdir())
    content = {f"{name}/{program.name}": program for program in programs}
    return publish(f"{ETCD_PATH}/v{release.etcd}/{name}.tar.gz", content)


def publish(path: str, content: Mapping[str, Path]) -> str:
    """Publish an archive in its own directory unless it exists, and return its SHA-256."""
    target = FILES / path
    if not target.parent.is_dir():
        _pack(content, target)
    return (target.parent / "SHA256SUMS").read_text(encoding="utf-8").split()[0]


def _pack(content: Mapping[str, Path], target: Path) -> None:
    with new_directory(target.parent) as work:
        archive = work / target.name
        with tarfile.open(archive, "w:gz", compresslevel=1) as tar:
            for name, source in content.items():
                tar.add(source, name, filter=_owned_by_root)
        digest = hashlib.sha256(archive.read_bytes()).hexdigest()
        (work / "SHA256SUMS").write_text(f"{digest}  {archive.name}\n", encoding="utf-8")


def _owned_by_root(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    return member

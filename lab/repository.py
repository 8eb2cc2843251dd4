# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Signed apt repositories with the upstream layouts: a flat one for Kubernetes, and Docker's for containerd."""

import gzip
import hashlib
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from email.utils import formatdate
from pathlib import Path

from lab.cache import MIRROR, fingerprint, new_directory, write_file
from lab.debian import Debian
from lab.openpgp import SigningKey
from lab.packages import Package, build_package, containerd_package, kubernetes_packages
from lab.process import run
from lab.sources import Release

FILES = MIRROR / "files"
KUBERNETES_KEY = SigningKey("apt-kubernetes")
CONTAINERD_KEY = SigningKey("apt-containerd")
KEY_FILE = "Release.key"
CONTAINERD_PATH = "linux/debian"


@dataclass(frozen=True)
class Entry:
    """A package in an index: its control file and where it is served."""

    control: str
    path: str
    content: bytes


def kubernetes_path(minor: str) -> str:
    """Return the upstream path of a minor version's repository."""
    return f"core:/stable:/v{minor}/deb"


def packages_index(entries: Sequence[Entry]) -> str:
    """Render a Packages file: every control file with its file's name, size and checksum."""
    return "\n".join(
        f"{entry.control.strip()}\n"
        f"Filename: {entry.path}\n"
        f"Size: {len(entry.content)}\n"
        f"SHA256: {hashlib.sha256(entry.content).hexdigest()}\n"
        for entry in entries
    )


def release_file(fields: Mapping[str, str], indexes: Mapping[str, bytes], date: str) -> str:
    """Render a Release file: the fields, and the size and checksum of every index."""
    head = "".join(f"{name}: {value}\n" for name, value in {**fields, "Date": date}.items())
    sums = "".join(
        f" {hashlib.sha256(content).hexdigest()} {len(content)} {name}\n" for name, content in sorted(indexes.items())
    )
    return f"{head}SHA256:\n{sums}"


def publish_kubernetes(release: Release, architecture: str) -> None:
    """Publish the repository of one minor version."""
    description = f"Kubernetes {release.minor}, built by the lab"
    publish_flat(kubernetes_path(release.minor), kubernetes_packages(release), description, architecture)


def publish_flat(path: str, packages: Sequence[Package], description: str, architecture: str) -> None:
    """Publish a flat repository."""
    debs = [build_package(package, architecture) for package in packages]
    fields = {
        "Origin": "quorum.kubernetes lab",
        "Label": path,
        "Architectures": architecture,
        "Description": description,
    }
    target = FILES / path
    _publish(target, target, debs, fields, KUBERNETES_KEY, pool=architecture)


def publish_containerd(debian: Debian, architecture: str, version: str) -> None:
    """Add a containerd version to the suite for a Debian release."""
    debs = [build_package(containerd_package(debian, version), architecture)]
    fields = {
        "Origin": "quorum.kubernetes lab",
        "Label": "containerd",
        "Suite": debian.codename,
        "Codename": debian.codename,
        "Architectures": architecture,
        "Components": "stable",
    }
    root = FILES / CONTAINERD_PATH
    suite = root / "dists" / debian.codename
    pool, index = f"pool/stable/{architecture}", f"stable/binary-{architecture}/"
    _publish(root, suite, debs, fields, CONTAINERD_KEY, pool=pool, index_folder=index)


def _publish(
    root: Path,
    target: Path,
    debs: Sequence[Path],
    fields: Mapping[str, str],
    key: SigningKey,
    *,
    pool: str,
    index_folder: str = "",
) -> None:
    """Publish a suite in the directory `target`. Package paths are relative to `root`.

    Pool and indexes are below `target`, so that each suite can be replaced separately; the key is at the root. Other
    versions stay in the suite, as in the real repositories, because another cluster may use them.
    """
    recipe, public_key = target / ".recipe", root / KEY_FILE
    published = recipe.read_text(encoding="utf-8") if recipe.is_file() else ""
    earlier = [Path(line) for line in published.splitlines()[1:] if Path(line).is_file()]
    debs = sorted({deb.name: deb for deb in (*earlier, *debs)}.values())
    stamp = "\n".join([fingerprint(repr(fields), key.fingerprint(), pool), *map(str, debs)])
    if public_key.is_file() and published == stamp:
        return
    with new_directory(target) as work:
        (work / pool).mkdir(parents=True)
        for deb in debs:
            shutil.copyfile(deb, work / pool / deb.name)
        place = (target.relative_to(root) / pool).as_posix()
        index = packages_index([_entry(deb, place) for deb in debs]).encode()
        indexes = {f"{index_folder}Packages": index, f"{index_folder}Packages.gz": gzip.compress(index, mtime=0)}
        for name, content in indexes.items():
            (work / name).parent.mkdir(parents=True, exist_ok=True)
            (work / name).write_bytes(content)
        text = release_file(fields, indexes, formatdate(usegmt=True).replace("GMT", "UTC"))
        (work / "Release").write_text(text, encoding="utf-8")
        key.sign_inline(work / "Release", work / "InRelease")
        key.sign_detached(work / "Release", work / "Release.gpg")
        (work / recipe.name).write_text(stamp, encoding="utf-8")
    write_file(public_key, key.armored())


def _entry(deb: Path, pool: str) -> Entry:
    return Entry(run(["dpkg-deb", "--field", str(deb)]), f"{pool}/{deb.name}", deb.read_bytes())

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Formats everything that the hosts download, as a table and as files for mirroring tools.

Credentials in URLs are removed from both.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

import yaml

from ...module_utils._runtime.images import Image
from .._plan.downloads import File
from .._sources.packages import Packages

UNKNOWN = "unknown"
_CREDENTIALS = re.compile(r"(?<=://)[^/@\s]+@")


class Downloads(NamedTuple):
    """Everything that the hosts download. `images` maps each image to its digest, or to "" if that is unknown."""

    packages: Packages
    images: Mapping[Image, str]
    files: Sequence[File]
    elsewhere: Sequence[str]
    """Where to look up further images that the collection cannot list."""
    upgrade_images: Sequence[Image] = ()


def table(downloads: Downloads) -> list[str]:
    """The lines of the table."""
    sections = {
        "Packages (their dependencies are needed too)": downloads.packages.versions,
        "Additional package repositories and their signing keys": downloads.packages.repositories,
        "Images": [(str(image), digest or UNKNOWN) for image, digest in downloads.images.items()],
        "Images that only existing clusters and their upgrades need": [
            (str(one), "") for one in downloads.upgrade_images
        ],
        "Further images, which this collection cannot list": [(hint, "") for hint in downloads.elsewhere],
        "Files": [(file.url, f"sha256:{file.sha256}" if file.sha256 else UNKNOWN) for file in downloads.files],
    }
    lines = []
    for title, entries in sections.items():
        rows = [(_CREDENTIALS.sub("", name), _CREDENTIALS.sub("", detail)) for name, detail in entries]
        width = max((len(name) for name, _detail in rows), default=0)
        lines += [title, *(f"  {name:{width}}  {detail}".rstrip() for name, detail in rows), ""] if rows else []
    return lines


def texts(downloads: Downloads) -> dict[str, str]:
    """The content of each file: images.yml is for `skopeo sync --src yaml`, the others have one item per line."""
    registries: dict[str, dict[str, dict[str, list[str]]]] = {}
    images = [*downloads.images, *downloads.upgrade_images]
    for image in images:
        paths = registries.setdefault(image.registry, {"images": {}})["images"]
        paths.setdefault(image.path, []).append(image.tag)
    keys = dict.fromkeys(File(key, "") for _repository, key in downloads.packages.repositories)
    return {
        "images.yml": yaml.safe_dump(registries),
        "images.txt": _lines(map(str, images)),
        "files.txt": _lines(f"{file.sha256 or UNKNOWN}  {file.url}" for file in (*keys, *downloads.files)),
        "packages.txt": _lines("=".join(filter(None, package)) for package in downloads.packages.versions),
    }


def _lines(items: Iterable[str]) -> str:
    return _CREDENTIALS.sub("", "".join(f"{item}\n" for item in items))

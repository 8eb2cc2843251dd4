# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Everything that the hosts of an inventory download: a table for people, and lists for programs.

Neither has the passwords that an address may have.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

import yaml

from ..module_utils.host.images import Image
from ..module_utils.plan.downloads import File
from .packages import Packages

UNKNOWN = "unknown"
_PASSWORD = re.compile(r"(?<=://)[^/@\s]+@")


class Downloads(NamedTuple):
    """What was found. `images` have their digest, or ""."""

    packages: Packages
    images: Mapping[Image, str]
    files: Sequence[File]
    elsewhere: Sequence[str]
    """Where images stand that the collection does not know."""


def table(found: Downloads) -> list[str]:
    """The lines for a person."""
    parts = {
        "Packages, with what they depend on": found.packages.versions,
        "Repositories beside those of the distribution, and their keys": found.packages.repositories,
        "Images": [(str(image), digest or UNKNOWN) for image, digest in found.images.items()],
        "More images, which this collection does not know": [(where, "") for where in found.elsewhere],
        "Files": [(file.url, f"sha256:{file.sha256}" if file.sha256 else UNKNOWN) for file in found.files],
    }
    lines = []
    for title, given in parts.items():
        rows = [(_PASSWORD.sub("", first), _PASSWORD.sub("", second)) for first, second in given]
        width = max((len(first) for first, _second in rows), default=0)
        lines += [title, *(f"  {first:{width}}  {second}".rstrip() for first, second in rows), ""] if rows else []
    return lines


def texts(found: Downloads) -> dict[str, str]:
    """The text of each file: for `skopeo sync --src yaml`, and with a line for each thing."""
    registries: dict[str, dict[str, dict[str, list[str]]]] = {}
    for image in found.images:
        paths = registries.setdefault(image.registry, {"images": {}})["images"]
        paths.setdefault(image.path, []).append(image.tag)
    keys = dict.fromkeys(File(key, "") for _repository, key in found.packages.repositories)
    return {
        "images.yml": yaml.safe_dump(registries),
        "images.txt": _lines(map(str, found.images)),
        "files.txt": _lines(f"{file.sha256 or UNKNOWN}  {file.url}" for file in (*keys, *found.files)),
        "packages.txt": _lines("=".join(filter(None, package)) for package in found.packages.versions),
    }


def _lines(items: Iterable[str]) -> str:
    return _PASSWORD.sub("", "".join(f"{item}\n" for item in items))

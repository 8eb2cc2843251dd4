# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The images that a host has."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import NamedTuple

from ..core.errors import QuorumError
from ..core.runner import Runner

CONTAINERD = "/run/containerd/containerd.sock"


class Image(NamedTuple):
    """An image by the parts of its name. `tag` may be a digest."""

    registry: str
    path: str
    tag: str

    def __str__(self) -> str:
        return f"{self.registry}/{self.path}{'@' if ':' in self.tag else ':'}{self.tag}"


def image_of(name: str) -> Image:
    """Read a name as containerd does: with a digest the tag does not count, and short names are Docker's."""
    place, _at, digest = name.partition("@")
    path, _colon, tag = place.rpartition(":") if ":" in place.rpartition("/")[2] else (place, "", "latest")
    registry, _slash, rest = path.partition("/")
    if not rest or not (set(".:") & set(registry) or registry == "localhost"):
        registry, rest = "docker.io", path
    if registry in ("docker.io", "index.docker.io"):
        registry, rest = "docker.io", rest if "/" in rest else f"library/{rest}"
    return Image(registry, rest, digest or tag)


def crictl(socket: str) -> list[str]:
    """The command for the container runtime at this socket, a URL."""
    return ["crictl", "--runtime-endpoint", socket, "--image-endpoint", socket]


def present(runner: Runner, socket: str = f"unix://{CONTAINERD}") -> list[str] | None:
    """References of the present images. None if the runtime does not answer."""
    result = runner.run([*crictl(socket), "images", "--output", "json"], timeout=60)
    return parse_images(result.stdout) if result.ok else None


def parse_images(text: str) -> list[str]:
    """Every tag and digest reference in ``crictl images --output json``. Raises QuorumError for other text."""
    try:
        images = json.loads(text)["images"] or []
        return [name for image in images for key in ("repoTags", "repoDigests") for name in image.get(key) or []]
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise QuorumError("E2423", f"the answer of crictl images cannot be read: {error}") from error


def missing_images(wanted: Iterable[str], present: Iterable[str]) -> list[str]:
    """The wanted references that are missing, without duplicates, in order."""
    there = set(map(image_of, present))
    return [reference for reference in dict.fromkeys(wanted) if image_of(reference) not in there]

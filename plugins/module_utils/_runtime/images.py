# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Container image references, and the images that are present on a host."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import NamedTuple

from .._core.errors import QuorumError
from .._core.runner import RC_NOT_FOUND, Runner


class Image(NamedTuple):
    """A parsed image reference. `tag` may be a digest."""

    registry: str
    path: str
    tag: str

    def __str__(self) -> str:
        return f"{self.registry}/{self.path}{'@' if ':' in self.tag else ':'}{self.tag}"


def parse_reference(name: str) -> Image:
    """Parse a reference as containerd does: a digest overrides the tag, and short names refer to Docker Hub."""
    repository, _at, digest = name.partition("@")
    path, _colon, tag = (
        repository.rpartition(":") if ":" in repository.rpartition("/")[2] else (repository, "", "latest")
    )
    registry, _slash, rest = path.partition("/")
    if not rest or not (set(".:") & set(registry) or registry == "localhost"):
        registry, rest = "docker.io", path
    if registry in ("docker.io", "index.docker.io"):
        registry, rest = "docker.io", rest if "/" in rest else f"library/{rest}"
    return Image(registry, rest, digest or tag)


def crictl(socket: str) -> list[str]:
    """The crictl command line for a CRI endpoint (``unix://...``)."""
    return ["crictl", "--runtime-endpoint", socket, "--image-endpoint", socket]


def lacks_crictl(runner: Runner) -> bool:
    """Neither CRI-O, nor the distributions' containerd, nor recent kubeadm packages depend on cri-tools."""
    return runner.run(["crictl", "--version"], timeout=15).rc == RC_NOT_FOUND


def require_crictl(runner: Runner, code: str) -> None:
    if lacks_crictl(runner):
        raise QuorumError(code, "crictl (package cri-tools) is not installed", "install it, or run cluster.yml")


def listens_without_crictl(runner: Runner, socket: str) -> bool:
    """Whether the runtime counts as working until cri-tools is installed. The image pulls then test its CRI."""
    from .._host import tcp  # other hosts need not compile it

    return lacks_crictl(runner) and tcp.is_listening(socket.removeprefix("unix://"))


def present(runner: Runner, socket: str) -> list[str] | None:
    """The references of the images on this host. None if the container runtime does not respond."""
    result = runner.run([*crictl(socket), "images", "--output", "json"], timeout=60)
    return parse_images(result.stdout) if result.ok else None


def parse_images(text: str) -> list[str]:
    """Every tag and digest reference in ``crictl images --output json``. Raises QuorumError for other text."""
    try:
        images = json.loads(text)["images"] or []
        return [name for image in images for key in ("repoTags", "repoDigests") for name in image.get(key) or []]
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise QuorumError(
            "E2423",
            f"cannot parse the output of crictl images: {error}",
            "check that crictl images --output json works on this host",
        ) from error


def missing_images(required: Iterable[str], present: Iterable[str]) -> list[str]:
    """The required references that are missing, without duplicates, in order."""
    local = set(map(parse_reference, present))
    return [reference for reference in dict.fromkeys(required) if parse_reference(reference) not in local]

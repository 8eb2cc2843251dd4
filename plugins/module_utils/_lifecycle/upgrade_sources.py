# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tries the packages and images of a route's steps on a node, and leaves none of them there."""

from __future__ import annotations

import platform
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypedDict

from .._core.errors import QuorumError
from .._core.runner import Runner
from .._distro.package_manager import KUBERNETES, Package, PackageManager, Repository
from .._etcd import release
from .._host.download import fetch_verified
from .._host.options import ImageOptions
from .._host.runtime import CONTAINERD
from .._runtime import images, pulls


class Sources(TypedDict):
    """What one step downloads."""

    version: str
    packages: list[str]  # the names of its Kubernetes packages
    containerd: list[str]  # version patterns
    images: list[str]
    etcdutl: str  # the release that verifies its snapshot, unless an earlier step has it
    validates: bool  # whether its binaries validate the flags


def package_errors(
    manager: PackageManager, repositories: Mapping[str, Repository], step: Sources
) -> Iterator[QuorumError]:
    """The URLs of the `repositories` still have the placeholder {minor}."""
    minor = step["version"].rpartition(".")[0]
    wanted = {
        KUBERNETES: [Package(name, f"{step['version']}-*") for name in step["packages"]],
        CONTAINERD.name: [Package(CONTAINERD.package, pattern) for pattern in step["containerd"]],
    }
    for name in filter(wanted.get, wanted):
        *uris, key = (url.replace("{minor}", minor) for url in (*repositories[name].uris, repositories[name].key_url))
        try:
            _require(manager, repositories[name]._replace(uris=uris, key_url=key), wanted[name])
        except QuorumError as error:
            yield error


def _require(manager: PackageManager, repository: Repository, packages: Sequence[Package]) -> None:
    offered = manager.offered(repository, sorted({one.name for one in packages}))
    if missing := [one for one in packages if not any(one.accepts(one.name, v) for v in offered.get(one.name, ()))]:
        other = ", or choose another patch release in kube_upgrade_via" if repository.name == KUBERNETES else ""
        problem = f"the {repository.name} repository lacks {', '.join(map(str, missing))}"
        raise QuorumError("E2416", problem, f"add the packages to your mirror{other}")


def archive_errors(version: str, url: str, checksum: str) -> Iterator[QuorumError]:
    try:
        arch = release.architecture(platform.machine())
        url, digest = release.archive_url(url, version, arch), release.expected_digest(checksum, version, arch)
        with tempfile.TemporaryDirectory() as scratch:
            fetch_verified(url, digest, f"{scratch}/etcd.tar.gz", **release.DOWNLOAD_ERRORS)
    except QuorumError as error:
        yield error


def image_errors(
    runner: Runner, socket: str, references: list[str], validate: Callable[[list[str]], None] = lambda _images: None
) -> list[QuorumError]:
    """Only a pull uses the runtime's own mirrors and credentials. A whole route's images could fill etcd's disk."""

    def ids(*reference: str) -> set[str]:
        inspect = ["inspecti", "--output=go-template", "--template={{.status.id}}"]
        command = [*inspect, *reference] if reference else ["images", "--quiet"]
        return set(runner.run([*images.crictl(socket), *command], timeout=60).stdout.split())

    if not (references and (before := ids())):  # an interrupted hand-over may have left the runtime down
        return []
    options: ImageOptions = {"images": references, "parallel": 1, "attempts": 2, "timeout": 600, "cri_socket": socket}
    try:
        try:
            pulls.pull_missing(runner, options, check_mode=False)
        except QuorumError as error:
            fix = "add the images to your mirror, or check this host's network"
            return [QuorumError(error.code, error.problem, fix)]
        validate(references)
    except QuorumError as error:
        return [error]
    finally:
        # The CRI removes an image with all its tags, and a new tag may belong to an image that is in use.
        if added := {one for reference in references for one in ids(reference)} - before:
            runner.run([*images.crictl(socket), "--timeout=120s", "rmi", *sorted(added)], timeout=600)
    return []

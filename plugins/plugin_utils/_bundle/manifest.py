# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The manifest of an air-gap bundle, which is an uncompressed tar archive of regular files:

    manifest.json, manifest.json.sha256   the first two members, in every format
    controller/                           the collection's archive, and wheels/
    files/SHA256                          archives, charts and manifests
    images/                               an OCI image layout
    packages/pool/SHA256/NAME             debs and rpms, shared by all systems
    packages/SYSTEM/                      Packages and Release, for `deb file:DIRECTORY/packages SYSTEM/`

A reader ignores unknown keys. Raise FORMAT for any change that an older reader would misinterpret.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

FORMAT = 1
MANIFEST = "manifest.json"
CHECKSUM = "manifest.json.sha256"


@dataclass(frozen=True)
class Member:
    size: int
    sha256: str


@dataclass(frozen=True)
class File:
    name: str
    version: str  # "" if only the source tells it
    source: str  # the URL, without credentials and query
    path: str  # of the member


@dataclass(frozen=True)
class Image:
    """An image with the registry's manifest or index, byte for byte. An index may list platforms that are absent."""

    name: str  # normalized: REGISTRY/PATH:TAG or REGISTRY/PATH@DIGEST
    digest: str
    media_type: str
    blobs: Mapping[str, tuple[str, ...]]  # by architecture, the digests of index, manifest, configuration and layers


@dataclass(frozen=True)
class System:
    """The packages for one release and architecture. The Red Hat family has the `os` rhel, and no `indexes`."""

    os: str
    release: str
    architecture: str  # as in GOARCH
    packages: tuple[File, ...] = ()
    indexes: tuple[str, ...] = ()  # member paths

    @property
    def name(self) -> str:
        return f"{self.os}-{self.release}-{self.architecture}"


@dataclass(frozen=True)
class Manifest:
    format: int
    collection: str  # the version that built the bundle
    kubernetes: str
    systems: tuple[System, ...]
    images: tuple[Image, ...]
    files: tuple[File, ...]
    controller: tuple[File, ...]
    members: Mapping[str, Member]  # by path, all but the first two
    steps: Mapping[str, str] = field(default_factory=dict)  # of a route: the checksum of each earlier version's bundle

    def referenced_paths(self) -> Iterator[str]:
        yield from (file.path for file in (*self.files, *self.controller))
        for system in self.systems:
            yield from (*system.indexes, *(package.path for package in system.packages))
        for image in self.images:
            yield blob_path(image.digest)
            yield from (blob_path(digest) for digests in image.blobs.values() for digest in digests)


def blob_path(digest: str) -> str:
    return "images/blobs/" + digest.replace(":", "/")


def file_path(sha256: str) -> str:
    return f"files/{sha256}"


def step_path(bundle: Path, kubernetes: str) -> Path:
    """The bundle of an earlier step of a route lies beside that of the last one."""
    return bundle.with_name(f"{bundle.stem}.step-{kubernetes}{bundle.suffix}")

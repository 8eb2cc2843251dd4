# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares a bundle with what this host needs and has, and takes what is missing into the host's store."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple, TypedDict

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import BUNDLE_STORE
from .._core.runner import Runner
from .._distro import package_backends, updates
from .._distro.package_manager import Package, missing
from .._host import writeback
from .._host.bundle_inbox import PIECE, Inbox
from .._host.bundle_store import Delivery, Store, StoredPackage, merged, retained
from .._host.kernel import KernelView
from .._host.runtime import CONTAINERD
from .._runtime import directories
from .._runtime.image_import import Importer, names

EVERYTHING, BACKUP, UPDATES = "everything", "backup", "updates"
_UNPACKED_RATIO = 4
"""An estimate of the disk space for an installed package or image, relative to its compressed size."""


class Needs(TypedDict):
    """What one host needs in this run, besides the packages of the role kube_packages."""

    path: str  # of the bundle
    manifest: str  # the SHA-256 of the manifest that preflight verified
    system: str  # the name of the host's system in it
    scope: str  # EVERYTHING, BACKUP or UPDATES
    required: bool  # whether a problem stops the run
    in_service: bool  # whether an etcd member may be running on the host
    kubernetes: str
    running: list[str]  # the Kubernetes versions that are in use
    packages: list[str]
    optional_packages: list[str]
    images: list[str]
    files: dict[str, str]  # names by SHA-256


class Offer(NamedTuple):
    """What the bundle has for the host's system, and the size of each blob."""

    content: Delivery
    sizes: Mapping[str, int]


class Receiver:
    """Plans a delivery. Only `inbox` and `commit` change the host."""

    def __init__(
        self,
        runner: Runner,
        kernel: KernelView,
        importer: Importer,
        needs: Needs,
        offer: Offer,
        packages: Sequence[Package],
    ) -> None:
        self._runner, self._store, self._importer = runner, Store(kernel.disk), importer
        self._needs, self._offer, self._before = needs, offer, self._store.deliveries()
        # A rollback finds the previous version in the store, whichever bundle the run names.
        self._available = merged([offer.content, *self._before])
        self._manager = package_backends.of_bundle(runner, kernel, True, 0, self._available.packages)
        self._lacking: list[str] = []
        self._conflicts: list[str] = []
        self._wanted = self._select(packages)
        self._after = self._catalog()
        absent = [blob for blob in sorted(self._wanted.blobs()) if not self._store.is_intact(blob)]
        self._lacking += [f"sha256:{blob} (damaged on this host)" for blob in absent if blob not in offer.sizes]
        self.blobs = {blob: offer.sizes[blob] for blob in absent if blob in offer.sizes}
        self.inbox = Inbox(self._store, self.blobs)
        # Without a running runtime, the images are imported when the host is prepared.
        self._imports = importer.missing(self._wanted.images) if self._wanted.images and importer.snapshotter else []
        self._obsolete = importer.obsolete(self._after) if self._wanted.images else []

    def problems(self) -> list[QuorumError]:
        causes = [f"it lacks {', '.join(self._lacking)}"] if self._lacking else []
        found = []
        if causes := causes + self._conflicts:
            fix = "build it again with this inventory"
            fix += ", with the conflicting packages in kube_host_packages, or remove them" if self._conflicts else ""
            problem = f"the bundle {self._needs['path']} is incomplete for this host: {'; '.join(causes)}"
            found.append(QuorumError("E2456", problem, fix))
        layers = {blob for image in self._wanted.images for blob in image["blobs"]}
        packages = {package["sha256"] for package in self._wanted.packages}
        space = {
            BUNDLE_STORE: (len(self.inbox.outstanding()) + 1) * PIECE,
            directories.images(self._store.disk): self._size(layers) * _UNPACKED_RATIO,
            "/usr": self._size(packages) * _UNPACKED_RATIO,
        }
        return found + (list(space_problems(self._store.disk, space)) if self.inbox.outstanding() else [])

    def changes(self) -> list[str]:
        transfer = f"transfer {len(self.blobs)} files ({sum(self.blobs.values()) >> 20} MiB) to {BUNDLE_STORE}"
        return [
            *([transfer] if self.blobs else []),
            *(["update the catalog of delivered files"] if self._after != self._before else []),
            *(f"import {image['name']}" for image in self._imports),
            *(f"unpin {name}" for name in self._obsolete),
        ]

    def commit(self) -> None:
        with writeback.batched_sync(self._runner, self._store.disk, BUNDLE_STORE):
            self.inbox.unpack()
        self._store.save(self._after)
        self._importer.add(self._imports)
        self._importer.unpin(self._obsolete)

    def _size(self, blobs: set[str]) -> int:
        return sum(self.blobs.get(blob, 0) for blob in blobs)

    def _select(self, packages: Sequence[Package]) -> Delivery:
        needs, available = self._needs, self._available
        selected = self._select_packages(packages) + self._rollback_packages(packages)
        images = {name: image for image in available.images for name in names(image)}
        self._lacking += [name for name in needs["images"] if name not in images]
        self._lacking += [name for sha256, name in needs["files"].items() if sha256 not in available.files]
        found = [images[name] for name in needs["images"] if name in images]
        files = [sha256 for sha256 in needs["files"] if sha256 in available.files]
        return merged([Delivery(needs["kubernetes"], available.bundle, selected, found, files)])

    def _select_packages(self, of_role: Sequence[Package]) -> list[StoredPackage]:
        manager, scope = self._manager, self._needs["scope"]
        of_role = [package for package in of_role if str(package) not in manager.skipped()]
        desired = [*(of_role if scope == EVERYTHING else ()), *map(Package, self._needs["packages"])]
        if scope == UPDATES:
            pattern = {package.name: package.version for package in of_role}.get(CONTAINERD.package, "")
            target = updates.runtime_target(manager, pattern)
            desired += [Package(target.name, target.new)] if target else []
        optional = list(map(Package, self._needs["optional_packages"]))
        installed = manager.installed([package.name for package in (*desired, *optional)])
        lacking = manager.unavailable(missing(desired, installed))
        self._lacking += map(str, lacking)
        desired = [package for package in missing(desired, installed) if package not in lacking]
        if optional := missing(optional, installed):
            with suppress(QuorumError):
                return manager.select([*desired, *optional], scope == UPDATES)
        try:
            return manager.select(desired, scope == UPDATES)
        except QuorumError as error:
            self._conflicts.append(error.problem)
            return []

    def _rollback_packages(self, of_role: Sequence[Package]) -> list[StoredPackage]:
        """The installed node packages. They may come from a repository or a machine image, or predate a reset."""
        held = [one.name for one in of_role if one.name in updates.HELD and self._needs["scope"] != BACKUP]
        installed = {(name, one.version) for name, one in self._manager.installed(held).items()}
        return [one for one in self._offer.content.packages if (one["name"], one["version"]) in installed]

    def _catalog(self) -> list[Delivery]:
        wanted, before = self._wanted, self._before
        is_full = self._needs["scope"] == EVERYTHING and wanted.kubernetes == self._offer.content.kubernetes
        if before and (not is_full or self._lacking or self._conflicts):
            # A partial delivery must not displace a complete one.
            addition = wanted._replace(kubernetes=before[0].kubernetes, bundle=before[0].bundle)
            return [merged([addition, before[0]]), *before[1:]]
        same = [one for one in before if (one.kubernetes, one.bundle) == (wanted.kubernetes, wanted.bundle)]
        deliveries = [merged([wanted, *same]), *(one for one in before if one not in same)]
        installed = self._manager.installed(sorted({package["name"] for package in merged(before).packages}))
        return retained(deliveries, self._needs["running"], {name: one.version for name, one in installed.items()})


def space_problems(disk: Disk, sizes: Mapping[str, int]) -> Iterator[QuorumError]:
    """An error for each file system that cannot hold the bytes of its directories, which need not exist yet."""
    by_device: dict[int, list[str]] = {}
    free = {}
    for directory in (directory for directory, size in sizes.items() if size):
        path = disk.path(directory)
        while not os.path.exists(path):
            path = os.path.dirname(path)
        device = os.stat(path).st_dev
        by_device.setdefault(device, []).append(directory)
        free[device] = shutil.disk_usage(path).free
    for device, paths in by_device.items():
        if (needed := sum(sizes[path] for path in paths)) > free[device]:
            problem = f"the bundle needs about {needed >> 20} MiB in {', '.join(paths)}"
            yield QuorumError("E2457", f"{problem}, but {free[device] >> 20} MiB are free", "free up disk space")

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Imports the images of a bundle into containerd, and pins them so that the kubelet does not garbage-collect them."""

from __future__ import annotations

import io
import json
import os
import platform
import re
import tarfile
import tempfile
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from typing import IO, NamedTuple

from .._core import progress
from .._core.architectures import ARCHITECTURES
from .._core.paths import BUNDLE_BLOBS
from .._core.runner import Runner, run_checked
from .._host import writeback
from .._host.bundle_store import CHUNK, Delivery, Store, StoredImage, merged, not_delivered
from .._host.runtime import CONTAINERD
from . import directories
from .images import crictl, parse_reference

PINNED, OWNER = "io.cri-containerd.pinned", "quorum.kubernetes/bundle"
_TIMEOUT = 1800.0


class Reference(NamedTuple):
    sha256: str
    is_managed: bool
    is_pinned: bool


def names(image: StoredImage) -> list[str]:
    """The references that a pull would create. Without the second one, a pod could not use the image's digest."""
    by_digest = parse_reference(image["name"])._replace(tag=f"sha256:{image['sha256']}")
    return list(dict.fromkeys([image["name"], str(by_digest)]))


class Importer:
    """Reads containerd's references once, so use an instance for only one change."""

    def __init__(self, runner: Runner, store: Store, cri_socket: str) -> None:
        self._runner, self._store, self._socket = runner, store, cri_socket

    @cached_property
    def snapshotter(self) -> str:
        """The snapshotter of the CRI plugin, which ctr does not know. "" if the runtime does not respond."""
        if not os.path.exists(self._socket.removeprefix("unix://")):
            return ""
        result = self._runner.run([*crictl(self._socket), "imagefsinfo"], timeout=60)
        found = re.search(r"io\.containerd\.snapshotter\.v1\.([\w-]+)", result.stdout)
        return found[1] if found else "overlayfs" if result.ok else ""

    def missing(self, images: Iterable[StoredImage]) -> list[StoredImage]:
        return [
            image
            for image in images
            if any(self._references.get(name) != Reference(image["sha256"], True, True) for name in names(image))
        ]

    def obsolete(self, deliveries: Sequence[Delivery]) -> list[str]:
        needed = {name for one in deliveries for image in one.images for name in names(image)}
        return [
            name for name, one in self._references.items() if one.is_managed and one.is_pinned and name not in needed
        ]

    def provide(self, references: Sequence[str], parallel: int) -> tuple[list[str], list[str]]:
        """Import these images and all of the newest delivery.

        Return the references that the store does not have, and the images that were imported in addition.
        """
        deliveries = self._store.deliveries()
        stored = {name: image for image in merged(deliveries).images for name in names(image)}
        found = {reference: stored.get(str(parse_reference(reference))) for reference in references}
        images = {one["name"]: one for one in (*merged(deliveries[:1]).images, *found.values()) if one}
        imports = self.missing(images.values())
        self.add(imports, parallel)
        absent = [reference for reference, image in found.items() if not image]
        return absent, [image["name"] for image in imports if image not in found.values()]

    def add(self, images: Sequence[StoredImage], parallel: int = 1) -> None:
        syncing = writeback.batched_sync(self._runner, self._store.disk, directories.images(self._store.disk))
        with syncing, ThreadPoolExecutor(max_workers=max(1, parallel)) as pool:
            for number, _done in enumerate(pool.map(self._import, images), 1):
                progress.report(f"Imported {number} of {len(images)} images")

    def unpin(self, references: Iterable[str]) -> None:
        """Leave them to the kubelet's garbage collection, which knows whether a pod still uses them."""
        for name in references:
            self._ctr("label", name, f"{PINNED}=")

    def remove_all(self) -> None:
        """Remove the imported images, with the references that the CRI plugin has added to them."""
        references = self._list()  # crictl may have been purged
        digests = {one.sha256 for one in references.values() if one.is_managed}
        if digests:
            self._ctr("remove", "--sync", *(name for name, one in references.items() if one.sha256 in digests))

    @cached_property
    def _references(self) -> dict[str, Reference]:
        return self._list() if self.snapshotter else {}

    def _list(self) -> dict[str, Reference]:
        rows = [line.split() for line in self._ctr("list").splitlines()[1:]]
        return {
            name: Reference(digest.removeprefix("sha256:"), OWNER in "".join(rest), f"{PINNED}=pinned" in "".join(rest))
            for name, _type, digest, *rest in rows
        }

    def _import(self, image: StoredImage) -> None:
        # ctr's default would also require compatible platforms, such as 386, whose layers the bundle lacks.
        options = [f"--platform=linux/{ARCHITECTURES.get(platform.machine())}", f"--snapshotter={self.snapshotter}"]
        try:
            with tempfile.NamedTemporaryFile(dir=self._store.disk.path(BUNDLE_BLOBS), buffering=CHUNK) as archive:
                self._write_archive(image, archive)
                archive.flush()
                self._ctr("import", "--local", *options, archive.name)
        except OSError as error:
            raise not_delivered(f"{image['name']} cannot be imported: {error}") from error
        for name in names(image):  # last, so that an interrupted import is repeated
            self._ctr("label", name, f"{PINNED}=pinned", f"{OWNER}=true")

    def _write_archive(self, image: StoredImage, target: IO[bytes]) -> None:
        size = os.path.getsize(self._store.path(image["sha256"]))
        root = {"mediaType": image["media_type"], "digest": f"sha256:{image['sha256']}", "size": size}
        manifests = [{**root, "annotations": {"io.containerd.image.name": name}} for name in names(image)]
        layout = {
            "oci-layout": {"imageLayoutVersion": "1.0.0"},
            "index.json": {"schemaVersion": 2, "manifests": manifests},
        }
        with tarfile.open(fileobj=target, mode="w") as tar:
            for name, document in layout.items():
                header, content = tarfile.TarInfo(name), json.dumps(document).encode()
                header.size = len(content)
                tar.addfile(header, io.BytesIO(content))
            for blob in image["blobs"]:
                tar.add(self._store.path(blob), f"blobs/sha256/{blob}")

    def _ctr(self, *arguments: str) -> str:
        argv = ["ctr", f"--address={self._socket.removeprefix('unix://')}", "--namespace=k8s.io", "images", *arguments]
        fix = f"check the free disk space and {CONTAINERD.log_command}, then run again with kube_bundle"
        return run_checked(self._runner, argv, "E2458", fix, timeout=_TIMEOUT).stdout

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's side of a delivery: what the bundle offers a host, and the pieces that the host asks for."""

import re
import tempfile
from collections import deque
from collections.abc import Collection, Iterator

from ...module_utils._host import bundle_inbox
from ...module_utils._host.bundle_store import Delivery, StoredImage, StoredPackage
from ...module_utils._host_setup.delivery import Offer
from .manifest import System
from .reader import Bundle


def offer(bundle: Bundle, system_name: str) -> Offer:
    manifest = bundle.manifest
    content = Delivery(manifest.kubernetes, bundle.sha256, [], [], [])
    content.files.extend(manifest.members[file.path].sha256 for file in manifest.files)
    for system in (system for system in manifest.systems if system.name == system_name):
        content.packages.extend(_packages(bundle, system))
        for image in (image for image in manifest.images if system.architecture in image.blobs):
            digests = dict.fromkeys([image.digest, *image.blobs[system.architecture]])
            blobs = [digest.removeprefix("sha256:") for digest in digests]
            content.images.append(
                StoredImage(name=image.name, sha256=blobs[0], media_type=image.media_type, blobs=blobs)
            )
    offered = content.blobs()
    return Offer(content, {one.sha256: one.size for one in manifest.members.values() if one.sha256 in offered})


def _packages(bundle: Bundle, system: System) -> Iterator[StoredPackage]:
    indexes = (bundle.read(path).decode(errors="replace") for path in system.indexes if path.endswith("/Packages"))
    entries = (entry.strip() for index in indexes for entry in index.split("\n\n"))
    controls = {found[1]: entry for entry in entries if (found := re.search(r"^SHA256: (\w+)", entry, re.MULTILINE))}
    for package in system.packages:
        sha256 = bundle.manifest.members[package.path].sha256
        yield StoredPackage(name=package.name, version=package.version, sha256=sha256, control=controls.get(sha256, ""))


def pieces(
    bundle: Bundle, blobs: Collection[str], wanted: Collection[str], directory: str
) -> Iterator[tuple[str, str]]:
    """The name of each wanted piece, and a temporary file that has its content until the next one is requested."""
    members = bundle.manifest.members
    paths = {member.sha256: path for path, member in members.items() if member.sha256 in blobs}
    stream = bundle_inbox.Stream(chunk for blob in sorted(paths) for chunk in bundle.chunks(paths[blob]))
    for name, size in bundle_inbox.pieces({blob: members[path].size for blob, path in paths.items()}).items():
        if name not in wanted:
            deque(stream.take(size), maxlen=0)
            continue
        with tempfile.NamedTemporaryFile(dir=directory) as piece:
            piece.writelines(stream.take(size))
            piece.flush()
            yield name, piece.name

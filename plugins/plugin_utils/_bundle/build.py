# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds a bundle. The file is replaced in one step, after everything has been downloaded and verified."""

import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from ...module_utils._core.errors import QuorumError
from ...module_utils._distro import os_family
from ...module_utils._pki import trust_store
from .._inventory.model import Inventory
from .._plan import container_runtime, downloads
from .._plan import images as plan_images
from . import controller, debs, files, images, kubeadm, rpms, writer
from .manifest import FORMAT, MANIFEST, Manifest
from .systems import Target
from .workspace import Workspace

_BACKENDS = {"debian": debs, "redhat": rpms}
# The downloads and the archive exist side by side. Their size is not known in advance, so this is a lower bound.
_MINIMUM_MIB = 600


class Request(NamedTuple):
    """The inventory, and what Ansible has read or rendered for it. `manifests` are the contents of the user's."""

    inventory: Inventory
    targets: Sequence[Target]
    manifests: Sequence[str]
    cilium_values: Mapping[str, object]
    steps: Mapping[str, str] = {}  # see `Manifest`


def check(request: Request, path: Path) -> None:
    """Raise QuorumError for what would stop the build, as far as that is known without a download."""
    if not plan_images.required_images(request.inventory)["worker"]:
        problem = f"the images of Kubernetes {request.inventory.text('kube_version')} are not known"
        raise QuorumError("E2448", problem, "update the collection, or choose a supported kube_version")
    backends = [images, *(_BACKENDS[os_family.of(target.system.os).name] for target in request.targets)]
    if missing := sorted({name for backend in backends for name in backend.PROGRAMS if not shutil.which(name)}):
        fix = "install what is missing, or build the bundle in a Debian or Ubuntu container"
        raise QuorumError("E2448", f"bundle.yml needs {', '.join(missing)} on this machine", fix)
    images.check_version()
    if not path.parent.is_dir():
        raise QuorumError("E2448", f"the directory {path.parent} does not exist", "create it, or change kube_bundle")
    if path.exists() and not _is_replaceable(path):
        raise QuorumError("E2448", f"{path} exists and is not a bundle", "set kube_bundle to another path")
    if (free := shutil.disk_usage(path.parent).free >> 20) < _MINIMUM_MIB:
        problem = f"{path.parent} has {free} MiB available, but building a bundle needs at least {_MINIMUM_MIB} MiB"
        raise QuorumError("E2448", problem, "free up disk space, or set kube_bundle to another file system")


def _is_replaceable(path: Path) -> bool:
    if not path.is_file():
        return False
    with path.open("rb") as stream:
        return stream.read(len(MANIFEST) + 1) in (b"", f"{MANIFEST}\0".encode())


def build(request: Request, path: Path, report: Callable[[str], None], warn: Callable[[str], None]) -> writer.Digests:
    """Write the bundle. Raises QuorumError or OSError."""
    # The target may be a removable disk without file modes, so credentials stay in the system's temporary directory.
    with (
        TemporaryDirectory(prefix=".quorum-bundle-", dir=path.parent) as staging,
        TemporaryDirectory(prefix="quorum-bundle-") as scratch,
    ):
        archive = Path(staging, "bundle.tar")
        workspace = Workspace(Path(staging, "root"), Path(scratch), report, warn, _trusted_cas(request.inventory))
        with workspace.trusting():
            manifest = _collect(workspace, request)
        if large := [name for name, member in manifest.members.items() if member.size >= writer.SIZE_LIMIT]:
            raise QuorumError("E2449", f"{large[0]} has 8 GiB or more", "split this layer, or leave its image out")
        report(f"Writing {sum(member.size for member in manifest.members.values()) >> 20} MiB to {path}")
        digests = writer.pack(workspace.root, manifest, archive)
        archive.replace(path)
    return digests


def _trusted_cas(inventory: Inventory) -> str:
    texts = {inventory.text("kube_trusted_cas", host) for host in inventory.hosts}
    return "".join(trust_store.anchors("\n".join(texts)).values())


def _collect(workspace: Workspace, request: Request) -> Manifest:
    inventory = request.inventory
    if docker := container_runtime.docker_nodes(inventory):
        workspace.warn(f"Nodes with Docker Engine cannot be installed from a bundle: {', '.join(docker)}.")
    architectures = sorted({target.system.architecture for target in request.targets})
    added_files = tuple(files.add(workspace, file) for file in downloads.files(inventory, architectures))

    workspace.report("Controller: the collection and the wheels of ansible-core")
    wheels, collection = controller.add_wheels(workspace), controller.add_collection(workspace)

    systems = []
    for target in request.targets:
        workspace.report(f"Packages: {target.system.name}")
        systems.append(_BACKENDS[os_family.of(target.system.os).name].add(workspace, target))

    manifests = [*request.manifests, files.network_manifest(workspace, inventory, request.cilium_values)]
    registries = images.Registries(downloads.mirrors(inventory), downloads.private_registries(inventory))
    required = [*downloads.required_images(inventory, manifests), *kubeadm.images(workspace, inventory, systems)]
    optional, uncertain = downloads.optional_images(inventory), downloads.uncertain_images(inventory, manifests)
    added_images = images.add(workspace, required, architectures, registries, optional, uncertain)
    return Manifest(
        format=FORMAT,
        collection=collection.version,
        kubernetes=plan_images.component_versions(inventory)["kubernetes"],
        systems=tuple(systems),
        images=added_images,
        files=added_files,
        controller=(collection, *wheels),
        members=writer.members(workspace.root),
        steps=request.steps,
    )

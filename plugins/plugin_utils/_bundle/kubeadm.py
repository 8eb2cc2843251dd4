# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Asks the bundle's kubeadm for its images. A patch release may use other tags than the ones this collection knows."""

import json
import subprocess
import tarfile
from collections.abc import Sequence
from pathlib import Path

from ...module_utils._core import log_lines
from ...module_utils._core.errors import QuorumError
from ...module_utils._kubeadm.documents import API_VERSION
from ...module_utils._runtime.images import Image, parse_reference
from .._inventory.model import Inventory
from .._plan import images as plan_images
from .manifest import System
from .workspace import Workspace, run

_TO_TAR = {".deb": ("dpkg-deb", "--fsys-tarfile", "-"), ".rpm": ("rpm2archive", "-")}
# By default, kubeadm would validate this machine's host name and the address of its default route.
_NODE = {
    "kind": "InitConfiguration",
    "localAPIEndpoint": {"advertiseAddress": "192.0.2.1"},
    "nodeRegistration": {"name": "node"},
}


def images(workspace: Workspace, inventory: Inventory, systems: Sequence[System]) -> list[Image]:
    """The images of the first verified kubeadm package that runs on this machine; none if none of them does."""
    configuration, reasons = workspace.directory() / "kubeadm.yaml", []
    documents = ({"apiVersion": API_VERSION, **one} for one in (_NODE, plan_images.kubeadm_configuration(inventory)))
    configuration.write_text("\n---\n".join(map(json.dumps, documents)), encoding="utf-8")
    for member in dict.fromkeys(one.path for system in systems for one in system.packages if one.name == "kubeadm"):
        try:
            binary = _extract(workspace.root / member, workspace.directory())
            result = run([binary, "config", "images", "list", f"--config={configuration}"])
        except (OSError, KeyError, tarfile.TarError) as error:  # such as a binary for another architecture
            reasons.append(getattr(error, "strerror", "") or str(error))
            continue
        if result.ok:
            return list(map(parse_reference, result.stdout.split()))
        reasons.append(log_lines.sanitized(result.stderr.partition("To see the stack trace")[0]) or result.reason())
    if plan_images.may_differ_from_kubeadm(inventory):
        problem = f"the bundle may lack images of kubeadm, which does not run on this machine: {'; '.join(reasons)}"
        fix = "add a system of this machine's architecture to kube_bundle_systems, or add the output of "
        workspace.warn(str(QuorumError("W2468", problem, f"{fix}kubeadm config images list to kube_bundle_images")))
    return []


def _extract(package: Path, directory: Path) -> Path:
    archive, binary = directory / "files.tar", directory / "kubeadm"
    with package.open("rb") as source, archive.open("wb") as target:
        done = subprocess.run(_TO_TAR[package.suffix], stdin=source, stdout=target, stderr=subprocess.PIPE, check=False)
    if done.returncode:
        raise OSError(log_lines.sanitized(done.stderr.decode(errors="replace")))
    with tarfile.open(archive) as files:
        content = files.extractfile("./usr/bin/kubeadm")
        binary.write_bytes(content.read() if content else b"")
    archive.unlink()
    binary.chmod(0o700)
    return binary

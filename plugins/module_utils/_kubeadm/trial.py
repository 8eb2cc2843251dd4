# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of an upgrade trial on a control plane: a record, and a kubeadm patch for each component.

In a trial, the API server, the controller manager and the scheduler run the next minor version with
``--emulated-version`` set to the cluster's. The patches preserve that whenever kubeadm writes a manifest.
The record is written before the first change and removed after the last.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from . import pod_manifest
from .journal import Journal

FLAG = "emulated-version"
RECORD = f"{paths.KUBERNETES}/quorum-trial.json"
# kubeadm applies patches in name order. These come last, so that no other patch can drop the flag and keep the image.
PATCHES = {name: f"{paths.KUBERNETES}/patches/{name}zz-quorum-trial+json.json" for name in paths.COMPONENTS}

_CONTAINER = "/spec/containers/0"
_VERSION = re.compile(r"1(\.(0|[1-9]\d{0,5})){2}")  # versions.py would add the release tables to every join
_PATCH_VERSIONS = re.compile(rf':v([\d.]+)".*"--{FLAG}=([\d.]+)"', re.DOTALL)
_FLAG_LINE = re.compile(rf"^ *- --{FLAG}=.*\n", re.MULTILINE)


@dataclass(frozen=True)
class Trial:
    """A trial, as one control plane knows it."""

    version: str  # of the binaries, such as 1.37.3
    emulated: str  # the cluster's minor version, such as 1.36
    previous: str = ""  # the cluster's version, such as 1.36.3; empty if the record was lost
    started: float = 0.0  # in epoch seconds
    committed: bool = False  # the full upgrade has started, so there is no rollback
    applied: bool = False  # all patches and manifests are in place and verified; false after an interruption


def read(disk: Disk) -> Trial | None:
    """This host's trial, if it has one. If the record is missing or corrupt, the patches still reveal the trial."""
    try:
        trial = _parse_record(disk.read(RECORD))
    except (ValueError, TypeError):
        for path in PATCHES.values():
            if match := _PATCH_VERSIONS.search(disk.read(path)):
                return Trial(match[1], match[2], started=disk.modified(path))
        return None
    in_place = all(disk.has_content(path) and is_emulating(disk, name, trial) for name, path in PATCHES.items())
    return replace(trial, applied=trial.applied and in_place)


def _parse_record(text: str) -> Trial:
    """Raise ValueError or TypeError if the record is corrupt, or an edit has left an invalid value."""
    trial = Trial(**json.loads(text))
    has_versions = all(map(_VERSION.fullmatch, (trial.version, trial.emulated + ".0", trial.previous or trial.version)))
    if not has_versions or not isinstance(trial.committed, bool):
        raise ValueError(text)
    return replace(trial, started=float(trial.started))


def is_emulating(disk: Disk, component: str, trial: Trial) -> bool:
    """Whether a component's manifest has the image and the flag of the trial."""
    manifest = disk.read(paths.manifest(component))
    has_image = pod_manifest.first_image(manifest).endswith(f":v{trial.version}")
    return has_image and pod_manifest.flags(manifest).get(FLAG) == trial.emulated


def images(repository: str, version: str) -> dict[str, str]:
    """The image of each component, as kubeadm names it."""
    return {name: f"{repository}/{name}:v{version}" for name in paths.COMPONENTS}


def write_record(disk: Disk, trial: Trial) -> None:
    Journal(disk).write(RECORD, json.dumps(asdict(trial)) + "\n")


def write_patches(disk: Disk, emulated: str, component_images: Mapping[str, str]) -> None:
    for name, image in component_images.items():
        operations = [
            {"op": "test", "path": f"{_CONTAINER}/command/0", "value": name},
            {"op": "replace", "path": f"{_CONTAINER}/image", "value": image},
            {"op": "add", "path": f"{_CONTAINER}/command/1", "value": f"--{FLAG}={emulated}"},
        ]
        Journal(disk).write(PATCHES[name], json.dumps(operations, indent=2) + "\n")


def remove_patches(disk: Disk) -> None:
    for path in PATCHES.values():
        disk.remove(path)


def remove(disk: Disk) -> None:
    """Remove all files of a trial. The manifests stay as they are."""
    remove_patches(disk)
    disk.remove(RECORD)


def edited_manifest(manifest: str, component: str, version: str, emulated: str = "") -> str:
    """The manifest as kubeadm writes it with the trial's patch, or without it if `emulated` is empty.

    Editing the text needs neither the API nor a saved copy, which a control plane that joined in the trial would lack.
    """
    image = pod_manifest.first_image(manifest)
    repository = re.fullmatch(rf"(.+)/{component}:v[\d.]+", image)
    text = _FLAG_LINE.sub("", manifest)
    binary = re.search(rf"command:\n( *- ){component}\n", text)
    if not repository or not binary:
        problem = f"the first container in {paths.manifest(component)} does not have kubeadm's image and command"
        raise QuorumError("E2562", problem, "undo the patch or edit that changed them, or upgrade without a trial")
    flag = f"{binary[1]}--{FLAG}={emulated}\n" if emulated else ""
    text = text[: binary.end()] + flag + text[binary.end() :]
    new_image = images(repository[1], version)[component]
    return re.sub(rf"(?m)^([ -]*image:\s*[\"']?){re.escape(image)}", lambda line: line[1] + new_image, text, count=1)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The kubelet's files in an upgrade: a checkpoint from before kubeadm rewrites them, and skipped migrations."""

from __future__ import annotations

import contextlib
import json
import re
from typing import NamedTuple

from .._api.kubectl import Kubectl
from .._core import paths, versions
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._kubeadm import disk_facts
from .._kubeadm.journal import Journal

CHECKPOINT = paths.KUBELET_CHECKPOINT
_CONFIGURATION = (paths.KUBELET_CONFIG, paths.KUBELET_INSTANCE_CONFIG, paths.KUBELET_FLAGS)
# Their formats change between minor versions, and a kubelet exits if it cannot read one.
_STATE = tuple(
    f"{paths.KUBELET}/{name}_state" for name in ("cpu_manager", "memory_manager", "allocated_pods", "actuated_pods")
)
# Only the kubeadm of that minor version deletes the flag (cmd/kubeadm/app/cmd/phases/upgrade/postupgrade.go).
REMOVED_FLAGS = {"pod-infra-container-image": versions.Version(1, 35, 0)}
_CRI_SOCKET_ANNOTATION = "kubeadm.alpha.kubernetes.io/cri-socket"


class Checkpoint(NamedTuple):
    """The kubelet's `version` and `files` before the upgrade to `target`. A file that did not exist is None."""

    version: str
    target: str
    files: dict[str, str | None]
    failed: bool = True  # a checkpoint without this field counts as failed


# Remains after a rollback. The files would become stale, but the next run must know of the failure.
ROLLED_BACK = Checkpoint("", "", {})


def load(disk: Disk) -> Checkpoint | None:
    try:
        return Checkpoint(**json.loads(disk.read(CHECKPOINT)))
    except (ValueError, TypeError):
        return None


def write(disk: Disk, checkpoint: Checkpoint) -> None:
    Journal(disk).write(CHECKPOINT, json.dumps(checkpoint._asdict()))


def previous_version(disk: Disk, target: str) -> str:
    """The version to which a failed upgrade to `target` can return, or ""."""
    saved = load(disk)
    return saved.version if saved and saved.target == target else ""


def save(disk: Disk, version: str, target: str) -> None:
    """Write the checkpoint, unless an interrupted run did: kubeadm may have rewritten the files since."""
    old, new = versions.parse(version), versions.parse(target)
    if old and new and old != new and not previous_version(disk, target):
        names = _CONFIGURATION + (_STATE if old.line != new.line else ())
        files = {path: disk.read(path) if disk.exists(path) else None for path in names}
        write(disk, Checkpoint(version, target, files, failed=load(disk) == ROLLED_BACK))


def record_failure(disk: Disk) -> None:
    """Let the next run take corrected settings from the inventory."""
    if saved := load(disk):
        with contextlib.suppress(QuorumError):  # a full disk must not hide the failure itself
            write(disk, saved._replace(failed=True))


def restore(disk: Disk, saved: Checkpoint) -> None:
    """Put the files back. The kubelet must be stopped."""
    for path, text in saved.files.items():
        if text is None:
            disk.remove(path)
        else:
            Journal(disk).write(path, text)
    record_failure(disk)


def annotate_cri_socket(runner: Runner, disk: Disk) -> None:
    """Give kubeadm the socket, which it requires in the instance configuration or in the Node's annotation.

    kubeadm 1.34 moves it to the file, which a rollback removes. A Node that registered again has no annotation either.
    """
    if disk.exists(paths.KUBELET_INSTANCE_CONFIG) or not (socket := disk_facts.cri_socket(disk)):
        return
    kubectl, name = Kubectl(runner, paths.KUBELET_CONF), disk_facts.read(disk).node_name
    if (node := kubectl.node(name)) and _CRI_SOCKET_ANNOTATION not in node["metadata"].get("annotations", {}):
        kubectl.patch("node", name, {"metadata": {"annotations": {_CRI_SOCKET_ANNOTATION: socket}}})


def remove_obsolete_flags(disk: Disk, target: str) -> None:
    """Delete the flags that a worker would keep if it skips a minor version."""
    version = versions.parse(target)
    for flag, since in REMOVED_FLAGS.items():
        text, count = re.subn(rf' ?--{flag}=[^\s"]*', "", disk.read(paths.KUBELET_FLAGS))
        if count and version and version >= since:
            Journal(disk).write(paths.KUBELET_FLAGS, text)

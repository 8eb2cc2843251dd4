# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The kubelet settings of a single node, stored as a kubeadm patch so that init, join and upgrade apply them.

On a running node the patch is written only after the kubelet has been verified with these settings. So it needs no
rollback, and an upgrade never applies a setting that has failed.
"""

from __future__ import annotations

import json
import os
from collections.abc import Mapping

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import KUBEADM_SCRATCH, KUBERNETES
from .._host import files

_NAME = "kubeletconfiguration-quorum+merge.json"
PATH = f"{KUBERNETES}/patches/{_NAME}"
_CANDIDATE = f"{KUBEADM_SCRATCH}/quorum-kubelet-patch"


def read(disk: Disk) -> dict[str, object]:
    """The node's settings; empty if the file is missing or corrupt."""
    try:
        patch = json.loads(disk.read(PATH))
    except ValueError:
        return {}
    return patch if isinstance(patch, dict) else {}


def text(patch: Mapping[str, object]) -> str:
    return json.dumps(patch, indent=2, sort_keys=True) + "\n" if patch else ""


def write(disk: Disk, patch: Mapping[str, object]) -> None:
    """Store the node's settings, or remove the file if there are none."""
    try:
        if patch:
            files.replace(disk.path(PATH), text(patch).encode(), lambda new: os.chmod(new, 0o600))
        else:
            disk.remove(PATH)
    except OSError as error:
        fix = "make the file system writable or free some space, and run again"
        raise QuorumError("E2578", f"{PATH} cannot be written: {error.strerror}", fix) from error


def commands(patch_file: str) -> list[list[str]]:
    """The commands that write the kubelet's file from the cluster's ConfigMap, and from `patch_file` if given."""
    kubeadm = ["kubeadm", "upgrade", "node", "phase", "kubelet-config"]
    if not patch_file:
        return [kubeadm]
    copy = ["install", "-D", "-m", "600", patch_file, f"{_CANDIDATE}/{_NAME}"]
    return [copy, [*kubeadm, f"--patches={_CANDIDATE}"], ["rm", "-r", _CANDIDATE]]

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps a node's name independent of the host name, which cloud-init or DHCP may change."""

from __future__ import annotations

import shutil
from functools import partial

from .._core import paths
from .._core.disk import Disk
from .._host import files
from . import disk_facts

FLAG = "hostname-override"
_ASSIGNMENT = 'KUBELET_KUBEADM_ARGS="'


def pin(disk: Disk) -> None:
    """Add the name in the kubelet's certificate to its flags, if they have none. It takes effect at the next start."""
    text = disk.read(paths.KUBELET_FLAGS)
    if text.startswith(_ASSIGNMENT) and f"--{FLAG}" not in text and (name := disk_facts.read(disk).node_name):
        flags, path = text.removeprefix(_ASSIGNMENT), disk.path(paths.KUBELET_FLAGS)
        separator = "" if flags.startswith('"') else " "
        files.replace(path, f"{_ASSIGNMENT}--{FLAG}={name}{separator}{flags}".encode(), partial(shutil.copymode, path))

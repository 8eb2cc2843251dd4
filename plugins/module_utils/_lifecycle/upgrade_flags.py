# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets the control plane binaries of a new version validate the flags in kubeadm-config."""

from __future__ import annotations

from collections.abc import Sequence

from .._api.direct import DirectKubectl
from .._components import emulation
from .._core import paths
from .._core.disk import Disk
from .._core.runner import Runner
from .._host.runtime import CONTAINERD
from .._kubeadm import config_facts, disk_facts, drift


def require_accepted(runner: Runner, disk: Disk, images: Sequence[str]) -> None:
    """Raise QuorumError if a component among these images, which must be present, rejects its flags."""
    runtime = disk_facts.runtime(disk)
    components = {name: image for name in paths.COMPONENTS for image in images if f"/{name}:" in image}
    if components and CONTAINERD.service in runtime.services:  # only containerd can run a container without a pod
        stored = config_facts.stored(DirectKubectl(runner)).cluster
        for name, image in components.items():
            if flags := list(filter(drift.flag_name, drift.component_settings(stored, name))):
                emulation.require_accepted(runner, runtime, {"image": image, "command": [name, *flags]})

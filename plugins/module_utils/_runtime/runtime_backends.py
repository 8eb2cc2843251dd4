# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a runtime needs on top of containerd, which the role container_runtime configures on every node."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Protocol

from .._core.disk import Disk
from .._core.runner import Runner
from .._host.configuration import HostConfig
from .._host.options import BackendOptions
from .._host.runtime import DOCKER
from .registry_access import Access


class Backend(Protocol):
    """The steps that a runtime adds to the setup of a host."""

    def validate(self, planned: HostConfig) -> None:
        """Raise QuorumError if the changes of this dry run would do harm."""

    def prepare(self, host: HostConfig, check_mode: bool) -> None:
        """Do what has to precede the installation of packages. This disrupts nothing."""

    def configure(self, host: HostConfig) -> None:
        """Apply files and services, after those of containerd."""

    def warnings(self) -> list[str]:
        """Settings that have no effect on this host."""


def of(
    runner: Runner, disk: Disk, options: BackendOptions | None, proxy: Mapping[str, str], registries: Sequence[Access]
) -> Backend | None:
    """The back end for these options. containerd needs none."""
    if options and options["name"] == DOCKER.name:
        from . import docker  # other hosts need not compile it

        return docker.Docker(runner, disk, options, proxy, registries)
    return None


def uninstall(host: HostConfig, disk: Disk, check_mode: bool) -> None:
    """Undo what any back end has set up for Kubernetes. The host's pods must be gone."""
    from . import docker

    docker.uninstall(host, disk, check_mode)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whose container runtime a node has. An unmanaged one is used only through the CRI, until it is handed over."""

from typing import NamedTuple

from ...module_utils._core import versions
from ...module_utils._facts.model import ExistingSetup, HostFacts
from ...module_utils._host.runtime import CONTAINERD, CONTAINERD_PACKAGES, Runtime
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from . import container_runtime

ADOPT = "kube_adopt_containerd"
#: An older containerd is never taken over without a drain.
_OLDEST_CURRENT = versions.Version(2, 1, 5)


class Unmanaged(NamedTuple):
    """`name` says where it comes from, as in "the distribution's containerd"."""

    name: str
    version: versions.Version | None

    def __str__(self) -> str:
        return f"{self.name} {self.version or ''}".strip()


def find(facts: HostFacts, runtime: Runtime, kubernetes: str) -> Unmanaged | None:
    """None if the collection manages the host's runtime, or can install it or take it over without harm."""
    binaries, setup = facts.versions or {}, facts.existing_setup or ExistingSetup()
    if not runtime.is_installable:
        return Unmanaged(runtime.name, versions.parse_package(binaries.get(runtime.name, "")))
    running = versions.parse_package(binaries.get(CONTAINERD.name, ""))
    packaged = versions.parse_package(facts.packages.get(CONTAINERD.package, ""))
    version = running or packaged
    if setup.containerd_swapping:
        return Unmanaged("a partly replaced containerd", version)
    if distributions := next(filter(None, map(facts.packages.get, CONTAINERD_PACKAGES)), ""):
        return Unmanaged("the distribution's containerd", running or versions.parse_package(distributions))
    if version is None or setup.containerd_managed:
        return None
    if facts.kubespray:  # adopt.yml switches a current one to the package of the same version
        is_kept = not runtime.uses_cri_plugin or not _is_current(version, kubernetes)
        return Unmanaged("kubespray's containerd", version) if is_kept else None
    has_no_package_facts = facts.managed and not facts.packages
    if version != packaged and not has_no_package_facts:
        return Unmanaged("a manually installed containerd", version)
    if facts.state != COMPLETE or (setup.containerd_repository and version >= _OLDEST_CURRENT):
        return None  # it runs no pods, or is ours and a tool has rewritten its configuration
    is_kept = not _is_current(version, kubernetes) or (runtime.uses_cri_plugin and setup.containerd_cgroupfs)
    return Unmanaged(CONTAINERD.package, version) if is_kept else None


def _is_current(containerd: versions.Version, kubernetes: str) -> bool:
    version = versions.parse(kubernetes)
    return containerd >= _OLDEST_CURRENT and (version is None or versions.containerd_accepted(version, containerd))


def unmanaged(inventory: Inventory, host: str, facts: HostFacts | None) -> Unmanaged | None:
    if facts is None or host not in inventory.nodes:
        return None
    return find(facts, container_runtime.desired(inventory, host), inventory.text("kube_version"))


def can_hand_over(inventory: Inventory, host: str) -> bool:
    """A bundle has neither the intermediate releases, nor the old package for a rollback."""
    return container_runtime.desired(inventory, host).uses_cri_plugin and not inventory.text("kube_bundle")


def is_handed_over(inventory: Inventory, host: str, facts: HostFacts | None) -> bool:
    """Whether containerd is replaced when patch.yml or upgrade.yml next drains the node."""
    if facts is None or facts.state != COMPLETE:
        return False
    is_wanted = inventory.flag(ADOPT, host) or (facts.existing_setup and facts.existing_setup.containerd_swapping)
    return bool(is_wanted and can_hand_over(inventory, host) and unmanaged(inventory, host, facts))

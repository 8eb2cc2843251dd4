# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A CNI that somebody else installed."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.module_utils.conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world as site
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import Case, World


def installed(helm: bool, **settings: str) -> Callable[[World], object]:
    """The inventory chooses Cilium, and the cluster has one that the collection never applied."""

    def happens(world: World) -> None:
        world.inventory = site().set("kube_network_plugin", "cilium").inventory
        world.on_control_planes("unmanaged_cni", {"plugin": "cilium", "helm": helm, "settings": settings})

    return happens


CASES = (
    Case("CniIsManaged", "", "Helm", installed(True), WARNING),
    Case("CniIsManaged", "", "ipam=cluster-pool", installed(False, ipam="cluster-pool"), WARNING),
)

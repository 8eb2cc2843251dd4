# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The condition that this collection manages the CNI plugin that the inventory selects."""

from __future__ import annotations

from collections.abc import Iterator

from ..plan import cni_takeover
from .model import WARNING, Cluster, Condition, Fault


def unmanaged_cni(cluster: Cluster) -> Iterator[Fault]:
    """A CNI plugin that Helm manages, or that was installed manually with settings that differ from the inventory."""
    cni = next((view.unmanaged_cni for view in cluster.views.values() if view.unmanaged_cni), None)
    inventory = cluster.inventory
    if not cni or inventory is None or cni.plugin != inventory.text("kube_network_plugin"):
        return
    changes = cni_takeover.changes(inventory, cni)
    message = f"{cni.plugin} was installed {'with Helm' if cni.helm else 'manually'}"
    if changes:
        message += f", and the inventory lacks its settings {cni_takeover.described(changes)}"
        yield Fault(message, state=WARNING, fix=cni_takeover.advice(changes), harmless=True)
    elif cni.helm:
        yield Fault(message, state=WARNING, harmless=True)


CONDITIONS = (
    Condition(
        "CniIsManaged",
        "cluster.yml takes over an unmanaged CNI plugin, and stops if that would change its settings.",
        "run cluster.yml to take it over, or set kube_network_plugin: none to keep managing it yourself",
        unmanaged_cni,
    ),
)

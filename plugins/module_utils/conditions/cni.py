# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The condition that the CNI of the inventory is the one that this collection manages."""

from __future__ import annotations

from collections.abc import Iterator

from ..plan import cni_takeover
from .model import WARNING, Cluster, Condition, Fault


def unmanaged_cni(cluster: Cluster) -> Iterator[Fault]:
    """A CNI that Helm manages, or that somebody else installed with other settings than the inventory has."""
    views = (found.get("unmanaged_cni") for _host, found in cluster.asked(cluster.control_planes, "cluster"))
    cni, inventory = next(filter(None, views), None), cluster.inventory
    if not cni or inventory is None or cni["plugin"] != inventory.text("kube_network_plugin"):
        return
    changes = cni_takeover.changes(inventory, cni)
    seen = f"{cni['plugin']} was installed {'with Helm' if cni['helm'] else 'manually'}"
    if changes:
        seen += f", and the inventory lacks its settings {cni_takeover.described(changes)}"
        yield Fault(seen, state=WARNING, fix=cni_takeover.advice(changes), harmless=True)
    elif cni["helm"]:
        yield Fault(seen, state=WARNING, harmless=True)


CONDITIONS = (
    Condition(
        "CniIsManaged",
        "cluster.yml would take over a CNI that somebody else installed, and stops if that changes its settings.",
        "run cluster.yml to take it over, or set kube_network_plugin: none to go on managing it yourself",
        unmanaged_cni,
    ),
)

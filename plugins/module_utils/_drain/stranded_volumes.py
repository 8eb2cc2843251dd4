# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The local volumes that leave the cluster with their nodes."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple, cast

from .._api.kubectl import Kubectl
from .._api.schema import Node, Pod
from . import placement, volumes


class Stranded(NamedTuple):
    node: str
    volume: volumes.BoundVolume

    def __str__(self) -> str:
        return f"claim {self.volume.namespace}/{self.volume.claim} (PersistentVolume {self.volume.name}) on {self.node}"


def find(kubectl: Kubectl, node_objects: Sequence[Node], leaving: Collection[str]) -> list[Stranded]:
    """The bound volumes that no remaining node can mount, except ephemeral ones, which are deleted with their pods."""
    removed = [node for node in node_objects if node["metadata"]["name"] in leaving]
    staying = [node for node in node_objects if node["metadata"]["name"] not in leaving]
    by_namespace: dict[str, dict[str, Stranded]] = {}
    for volume in volumes.with_node_affinity(kubectl):
        home = next((node for node in removed if placement.can_mount(node, volume.affinity)), None)
        if home and not any(placement.can_mount(node, volume.affinity) for node in staying):
            by_namespace.setdefault(volume.namespace, {})[volume.claim] = Stranded(home["metadata"]["name"], volume)
    stranded: list[Stranded] = []
    for namespace, found in sorted(by_namespace.items()):
        pods = cast(Iterator[Pod], kubectl.each(f"/api/v1/namespaces/{namespace}/pods"))
        scratch = {claim for pod in pods for claim in volumes.ephemeral_claims(pod)}
        stranded += [found[claim] for claim in sorted(found.keys() - scratch)]
    return stranded

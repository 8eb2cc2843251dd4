# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The local volumes that leave the cluster with their nodes, and whether an application has its data elsewhere too."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple, cast

from .._api import workloads
from .._api.kubectl import Kubectl
from .._api.pods import is_finished, node_name
from .._api.schema import Node, Pod
from . import eviction, node_record, placement, volumes


class Stranded(NamedTuple):
    node: str
    volume: volumes.BoundVolume
    is_last_copy: bool

    def __str__(self) -> str:
        return f"claim {self.volume.namespace}/{self.volume.claim} (PersistentVolume {self.volume.name}) on {self.node}"


def find(kubectl: Kubectl, node_objects: Sequence[Node], leaving: Collection[str]) -> list[Stranded]:
    """Another copy is assumed if a ready pod of the same application has a claim on a node that stays."""
    removed = [node for node in node_objects if node["metadata"]["name"] in leaving]
    staying = [node for node in node_objects if node["metadata"]["name"] not in leaving]
    by_namespace: dict[str, dict[str, Stranded]] = {}
    for volume in volumes.with_node_affinity(kubectl):
        home = next((node for node in removed if placement.can_mount(node, volume.affinity)), None)
        if home and not any(placement.can_mount(node, volume.affinity) for node in staying):
            by_namespace.setdefault(volume.namespace, {})[volume.claim] = Stranded(
                home["metadata"]["name"], volume, True
            )
    return [one for item in sorted(by_namespace.items()) for one in _assess(kubectl, *item, leaving)]


def _assess(
    kubectl: Kubectl, namespace: str, found: dict[str, Stranded], leaving: Collection[str]
) -> Iterator[Stranded]:
    """The members of an application have the same owner, or a budget of the same operator."""
    index = eviction.BudgetIndex(node_record.budgets_in(kubectl, {namespace}))
    users: dict[str, set[object]] = {}
    remaining: set[object] = set()
    scratch: set[str] = set()
    for pod in cast(Iterator[Pod], kubectl.each(f"/api/v1/namespaces/{namespace}/pods")):
        applications = set(filter(None, [workloads.of(pod), *map(workloads.controller, index.of(pod))]))
        scratch.update(volumes.ephemeral_claims(pod))
        claims = set(volumes.claims(pod)) - scratch
        for claim in () if is_finished(pod) else claims & found.keys():
            users.setdefault(claim, set()).update(applications)
        if claims and workloads.is_serving(pod) and node_name(pod) not in leaving:
            remaining.update(applications, map(_without_ordinal, claims))
    for claim in sorted(found.keys() - scratch):
        # Only the name of an unused claim tells its application, such as a StatefulSet that was scaled down.
        yield found[claim]._replace(is_last_copy=remaining.isdisjoint(users.get(claim, {_without_ordinal(claim)})))


def _without_ordinal(claim: str) -> str:
    return re.sub(r"-\d+$", "-", claim)

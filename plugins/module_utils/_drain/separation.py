# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds the nodes that must not be in one batch, because their pods belong together and cannot move.

Without a budget, such pods would stop together. With one, each drain would wait for the other node's return.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import cast

from .._api import workloads
from .._api.kubectl import Kubectl
from .._api.pods import has_probe, is_finished, node_name
from .._api.schema import Node, Pod, PodDisruptionBudget
from .._api.workloads import Owner
from . import batches, budgets, dns_budget, eviction
from .placement import Placement


def groups(
    kubectl: Kubectl, node_objects: Sequence[Node], names: Collection[str], size: str, is_drained: bool = True
) -> list[list[str]]:
    """Groups of these nodes, if a batch of this `size` can hold two. Without a drain, no pod moves."""
    if len(names) < 2 or batches.limit(size, len(names)) < 2:
        return []
    names, placement = set(names), Placement(kubectl, node_objects)
    index = eviction.BudgetIndex(cast(Iterator[PodDisruptionBudget], kubectl.each(eviction.BUDGETS)))
    bound = set(_with_node_name(kubectl)) if is_drained else set()
    members: dict[Owner | None, set[str]] = {}
    for pod in cast(Iterator[Pod], kubectl.each("/api/v1/pods")):
        if node_name(pod) not in names or is_finished(pod) or not eviction.to_evict([pod]):
            continue
        owner = None if workloads.runs_to_completion(pod) else workloads.of(pod)
        if (owner in bound or _repels(pod) or placement.is_pinned(pod)) if is_drained else has_probe(pod):
            for application in (owner, *map(budgets.reference, dns_budget.others(index.of(pod)))):
                members.setdefault(application, set()).add(node_name(pod))
    found = {tuple(sorted(group)) for application, group in members.items() if application and len(group) > 1}
    return list(map(list, sorted(found)))


def _repels(pod: Pod) -> bool:
    """With a required anti-affinity, the other nodes are often taken by the pod's peers."""
    return "requiredDuringSchedulingIgnoredDuringExecution" in pod["spec"].get("affinity", {}).get(
        "podAntiAffinity", {}
    )


def _with_node_name(kubectl: Kubectl) -> Iterator[Owner]:
    """A pod does not show whether its template has named the node."""
    for kind in ("Deployment", "StatefulSet"):
        for one in kubectl.each(f"/apis/apps/v1/{kind.lower()}s"):
            if one["spec"]["template"]["spec"].get("nodeName"):
                yield Owner("apps", kind, one["metadata"]["namespace"], one["metadata"]["name"])

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads the `Load` of a cluster in one pass over its pods."""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import cast

from .._api import nodes, workloads
from .._api.kubectl import Kubectl
from .._api.pods import is_finished, node_name
from .._api.schema import Node, Pod
from .._core import quantities
from .._core.module import Json
from . import batches, eviction
from .auto_batches import Demand, Load
from .placement import Constraints, Placement

#: Its volumes' replicas are not pods, so all nodes that run one of its instance managers count as a group.
_LONGHORN = "longhorn.io"


def read(kubectl: Kubectl, node_objects: Sequence[Node], apart: Sequence[Sequence[str]]) -> Load:
    by_name, zones = {node["metadata"]["name"]: node for node in node_objects}, batches.zones_of(node_objects)
    free = {
        name: _amounts(node.get("status", {}).get("allocatable"))
        for name, node in by_name.items()
        if nodes.is_ready(node) and not node["spec"].get("unschedulable") and not nodes.pressure(node)
    }
    placement, storage, sizes = Placement(kubectl, node_objects), set(), Counter[str]()
    placements: dict[str, tuple[Constraints, str | None]] = {}
    movable: dict[str, Counter[Demand]] = defaultdict(Counter)
    ready: dict[str, Counter[str]] = defaultdict(Counter)
    for pod in cast(Iterator[Pod], kubectl.each("/api/v1/pods")):
        if is_finished(pod):
            continue
        node, owner, needs = node_name(pod), workloads.of(pod), requests(pod)
        for name, amount in needs.items() if node in free else ():
            free[node][name] = free[node].get(name, 0) - amount
        if not (owner and eviction.to_evict([pod])):
            continue
        if owner.group == _LONGHORN:
            storage.add(node)
        if not workloads.runs_to_completion(pod):
            sizes[str(owner)] += 1
            ready[str(owner)].update([node] if workloads.is_serving(pod) else [])
        if node and not placement.is_pinned(pod):
            constraints, zone = Constraints.of(pod), zones.get(node) if _depends_on_topology(pod) else None
            key = json.dumps([placement.key(constraints), zone])
            placements.setdefault(key, (constraints, zone))
            movable[node][Demand(tuple(sorted(needs.items())), key)] += 1

    @cache
    def accepts(key: str, node: str) -> bool:
        constraints, zone = placements[key]
        return zone in (None, zones[node]) and placement.allows(constraints, by_name[node])

    replicas = {name: counts for name, counts in ready.items() if counts and sizes[name] > 1}
    return Load(free, movable, replicas, [*apart, storage], accepts)


def requests(pod: Pod) -> dict[str, float]:
    """What the scheduler reserves for a pod."""
    spec = cast(Json, pod["spec"])
    running, starting = Counter({"pods": 1.0}), []
    for container in spec.get("initContainers") or ():
        if container.get("restartPolicy") == "Always":
            running.update(_requested(container))
        else:
            starting.append(running + Counter(_requested(container)))
    for container in spec.get("containers") or ():
        running.update(_requested(container))
    for one in (*starting, Counter(_requested(spec))):
        running |= one
    return dict(running + Counter(_amounts(spec.get("overhead"))))


def _requested(section: Json) -> dict[str, float]:
    return _amounts((section.get("resources") or {}).get("requests"))


def _amounts(resources: Mapping[str, str] | None) -> dict[str, float]:
    return {name: _thousandths(text) / (1000 if name == "pods" else 1) for name, text in (resources or {}).items()}


@cache
def _thousandths(quantity: str) -> float:
    """Whole numbers divide without rounding errors."""
    return float((quantities.value(quantity) or 0) * 1000)


def _depends_on_topology(pod: Pod) -> bool:
    """Such a pod may be unable to leave its zone."""
    spec = cast(Json, pod["spec"])
    is_spread = any(one["whenUnsatisfiable"] == "DoNotSchedule" for one in spec.get("topologySpreadConstraints") or ())
    return is_spread or "requiredDuringSchedulingIgnoredDuringExecution" in spec.get("affinity", {}).get(
        "podAffinity", {}
    )

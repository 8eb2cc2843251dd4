# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Chooses the batches of ``kube_upgrade_batch: auto``: a canary, then as many nodes as the applications can spare."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

GROWTH, ZONE = "gradual growth after the canary", "the zones"
THIRD, CAPACITY = "a third of the workers", "the free capacity of the other nodes"
TOGETHER = "pods that belong together and cannot move"


class Demand(NamedTuple):
    """What a pod needs on its next node. Pods with the same `placement` can run on the same nodes."""

    requests: tuple[tuple[str, float], ...]
    placement: str = ""


@dataclass(frozen=True)
class Load:
    """The pods of a cluster.

    - `free`: the resources that no pod has requested, on each node that takes new pods
    - `movable`: the pods that a drain of each node moves
    - `replicas`: the number of ready pods on each node, for each replicated workload
    - `apart`: groups of nodes of which no two may be in one batch
    - `accepts`: whether pods of a `Demand.placement` can run on a node
    """

    free: Mapping[str, Mapping[str, float]]
    movable: Mapping[str, Mapping[Demand, int]] = field(default_factory=dict)
    replicas: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    apart: Sequence[Collection[str]] = ()
    accepts: Callable[[str, str], bool] = lambda _placement, _node: True

    def conflict(self, batch: set[str], node: str) -> str:
        """Why a node cannot join these, or ""."""
        if not self._peers.get(node, set()).isdisjoint(batch):
            return TOGETHER
        for name in self._workloads.get(node, ()):
            if all(one == node or one in batch for one in self.replicas[name]):
                return f"the replicas of {name}"
        return ""

    def fits(self, batch: Collection[str]) -> bool:
        """Whether the other nodes can take the pods. The largest go first, which may miss a solution."""
        demands: Counter[Demand] = Counter()
        for node in batch:
            demands.update(self.movable.get(node, {}))
        leaving = set(batch)
        free = deque((node, resources) for node, resources in self.free.items() if node not in leaving)
        for demand in sorted(demands, key=lambda one: -self._size(one)):
            left = demands[demand]
            for _node in range(len(free)):
                node, resources = free[0]
                count = min(left, *(int(resources.get(name, 0) // amount) for name, amount in demand.requests))
                if count > 0 and self.accepts(demand.placement, node):
                    taken = {name: resources[name] - count * amount for name, amount in demand.requests}
                    free[0], left = (node, {**resources, **taken}), left - count
                if not left:
                    break
                free.rotate(-1)  # the next pod does not start with the nodes that are full
            else:
                return False
        return True

    def _size(self, demand: Demand) -> float:
        return max(amount / self._largest.get(name, amount) for name, amount in demand.requests)

    @cached_property
    def _largest(self) -> dict[str, float]:
        return dict(sorted(item for resources in self.free.values() for item in resources.items() if item[1] > 0))

    @cached_property
    def _peers(self) -> dict[str, set[str]]:
        peers: dict[str, set[str]] = {}
        for group in self.apart:
            for node in group:
                peers.setdefault(node, set()).update(group)
        return peers

    @cached_property
    def _workloads(self) -> dict[str, list[str]]:
        found: dict[str, list[str]] = {}
        for name, nodes in self.replicas.items():
            for node in nodes:
                found.setdefault(node, []).append(name)
        return found


class Batch(NamedTuple):
    nodes: list[str]
    limit: str  # why it is not larger; "" for the last one


def largest(workers: int) -> int:
    return max(1, workers // 3)


def choose(pending: Sequence[str], zones: Mapping[str, str], workers: int, load: Load) -> Iterator[Batch]:
    """Split the `pending` nodes of a cluster with so many `workers`. A resumed run continues in the same zone."""
    size, most, left = 1, largest(workers), len(pending)
    for zone in sorted({zones.get(node, "") for node in pending}):
        rest = [node for node in pending if zones.get(node, "") == zone]
        while rest:
            nodes, limit = _fill(rest, size, load)
            chosen, left = set(nodes), left - len(nodes)
            rest = [node for node in rest if node not in chosen]
            yield Batch(nodes, limit or (THIRD if size == most else GROWTH) if rest else ZONE * bool(left))
            size = min(most, len(pending) - left + 1, 2 * (len(nodes) if limit else size))


def reduced(batch: Sequence[str], load: Load) -> Batch:
    """The nodes of a planned batch that can still go together."""
    return _fill(sorted(batch, key=lambda node: bool(load.conflict(set(), node))), len(batch), load)


def _fill(candidates: Sequence[str], size: int, load: Load) -> Batch:
    """The first node, and those that can go with it."""
    nodes, members = [candidates[0]], {candidates[0]}
    limit = load.conflict(set(), candidates[0]) if size > 1 else ""
    for node in () if limit else candidates[1:]:
        if len(nodes) == size:
            break
        if reason := load.conflict(members, node):
            limit = reason
        else:
            nodes.append(node)
            members.add(node)
    limit = limit if len(nodes) < size else ""
    while len(nodes) > 1 and not load.fits(nodes):
        nodes, limit = nodes[: len(nodes) * 2 // 3], CAPACITY
    return Batch(nodes, limit)

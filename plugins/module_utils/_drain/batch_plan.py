# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The batches in which upgrade.yml and patch.yml drain the workers, and how the plan shows them."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from .._api import nodes
from .._api.kubectl import Kubectl
from .._api.schema import Node
from .._core import progress
from . import auto_batches, batches, load, separation

#: The `throttle` of the drain tasks.
PARALLEL_DRAINS = 8
#: Typical for pods that stop and start quickly.
DRAIN_SECONDS, EVICTION_SECONDS, RECOVERY_SECONDS = 5, 0.5, 20
MAX_SHOWN = 12
SUGGEST_AUTO_MINUTES = 30


class Plan(NamedTuple):
    """Node names in batches, and what keeps these from being larger."""

    batches: list[list[str]]
    limits: Sequence[str] = ()

    def of_hosts(self, hosts: Mapping[str, str]) -> Plan:
        return self._replace(batches=[[hosts[node] for node in batch] for batch in self.batches])


def make(kubectl: Kubectl, node_objects: Sequence[Node], pending: Sequence[str], size: str, resumed: int = 0) -> Plan:
    """The first `resumed` nodes are already out of service, so no other node is in their batches."""
    workers = sum(nodes.CONTROL_PLANE_ROLE not in nodes.summary(node)["roles"] for node in node_objects)
    most = auto_batches.largest(workers) if size == batches.AUTO else batches.limit(size, workers)
    if most < 2 or len(pending) < 3:
        return Plan([[node] for node in pending])
    zones, apart = batches.zones_of(node_objects), separation.groups(kubectl, node_objects, pending, str(most))
    if size != batches.AUTO:
        return Plan(
            batches.split(pending, zones, str(most), max(1, resumed), apart), [auto_batches.TOGETHER][: len(apart)]
        )
    pods, parts = load.read(kubectl, node_objects, apart), (pending[:resumed], pending[resumed:])
    chosen = [batch for part in parts for batch in auto_batches.choose(part, zones, workers, pods)]
    return Plan([one.nodes for one in chosen], list(dict.fromkeys(one.limit for one in chosen if one.limit)))


def recheck(kubectl: Kubectl, batch: Sequence[str]) -> auto_batches.Batch:
    """What remains of a batch of `auto` now that pods have moved."""
    node_objects = kubectl.nodes()
    apart = separation.groups(kubectl, node_objects, batch, "100%")
    return auto_batches.reduced(batch, load.read(kubectl, node_objects, apart))


def seconds(host_batches: Iterable[Sequence[str]], pods: Mapping[str, Collection[str]], work: float) -> float:
    """How long the batches take. `pods` are those that each drain evicts, and `work` the seconds after a drain."""
    total = 0.0
    for batch in host_batches:
        drains = [DRAIN_SECONDS + EVICTION_SECONDS * len(pods[host]) for host in batch if pods.get(host)]
        total += work + (RECOVERY_SECONDS + max(drains) * math.ceil(len(drains) / PARALLEL_DRAINS) if drains else 0)
    return total


def lines(plan: Plan, size: str, duration: float, condition: str = "") -> list[str]:
    """The batches, unless each is one host, and the estimated `duration` of the whole run."""
    found, minutes = [], max(1, round(duration / 60))
    if any(len(batch) > 1 for batch in plan.batches):
        shown = [f"batch {number}: {', '.join(batch)}" for number, batch in enumerate(plan.batches, 1)]
        found += progress.summarize(shown, "batches", MAX_SHOWN)
    if plan.limits:
        found.append(f"batches are limited by {'; '.join(progress.summarize(list(plan.limits), 'batch-limits'))}")
    found.append(f"estimated duration: {minutes} minute{'s' * (minutes > 1)}{condition}")
    if size == "1" and minutes > SUGGEST_AUTO_MINUTES and auto_batches.largest(len(plan.batches)) > 1:
        found.append(f"workers go one at a time: kube_upgrade_batch: {batches.AUTO} can shorten that")
    return found

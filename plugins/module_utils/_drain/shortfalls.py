# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Compares a node's record with the cluster. What was deleted or scaled down since is not missing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._api import pods, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Node, Pod
from .._api.workloads import Owner
from . import budgets, eviction, node_record, placement, replicated_volumes
from .node_record import Record

#: How long a DaemonSet's container must have run after a restart. Without a probe, it is ready until it crashes.
STABLE_SECONDS = 10


class Shortfall(NamedTuple):
    """`amount` falls as the recovery makes progress."""

    item: Owner
    text: str
    amount: int = 1


def of_workloads(kubectl: Kubectl, needs: Mapping[Owner, int], trust_status: bool = True) -> Iterator[Shortfall]:
    for owner in filter(node_record.is_workload, needs):
        ready, desired = workloads.counts(kubectl, owner, trust_status)
        target = needs[owner] if desired is None else min(needs[owner], desired)
        if ready < target:
            yield Shortfall(owner, f"{owner} has {ready} of {target} pods ready", target - ready)


def of_redundancy(kubectl: Kubectl, record: Record) -> Iterator[Shortfall]:
    """The budgets that have closed, and the volumes that have lost a replica."""
    needed = [item for item, count in record.needs.items() if count]
    open_before = set(filter(node_record.is_budget, needed))
    found = node_record.budgets_in(kubectl, {item.namespace for item in open_before})
    # While Ceph recovers, Rook replaces its budget with closed ones.
    replaced = {record.operators.get(item): item for item in open_before - set(map(budgets.reference, found))}
    for budget in (one for one in found if not budgets.is_open(one)):
        item, operator, status = budgets.reference(budget), workloads.controller(budget), budget.get("status") or {}
        text = f"{eviction.describe(budget)} allows no disruption"
        expected, healthy = status.get("expectedPods", 0), status.get("currentHealthy", 0)
        is_scaled_down = expected < record.needs.get(item, 0) and healthy >= expected
        if item in open_before and not is_scaled_down:
            yield Shortfall(item, text, max(1, status.get("desiredHealthy", 0) + 1 - healthy))
        elif operator and operator in replaced and item not in record.needs:
            yield Shortfall(replaced[operator], text)
    volumes = set(filter(replicated_volumes.is_volume, needed))
    for volume, health in replicated_volumes.degraded(kubectl, volumes).items():
        if volume in volumes:
            yield Shortfall(volume, f"{volume} is {health}")


def of_node(kubectl: Kubectl, name: str, record: Record) -> Iterator[Shortfall]:
    """The DaemonSets that have no ready pod on the node, and what plugins have not registered there again."""
    local = list(filter(node_record.is_local, record.needs))
    if not (node := local and kubectl.node(name)):
        return
    running = {workloads.of(pod): pod for pod in pods.on_node(kubectl, name) if not pods.is_terminating(pod)}
    daemon_sets = [item for item in local if item.kind == node_record.DAEMON_SET]
    failing = [item for item in daemon_sets if not _is_stable(running.get(item))]
    wanted = [item for item in failing if item in running or _is_wanted(kubectl, item, node)]
    for item in wanted:
        why = pods.reason(running[item].get("status") or {}) if item in running else "no pod was created"
        yield Shortfall(item, f"{item} has no ready pod on {name}" + (f" ({why})" if why else ""))
    if wanted == failing:  # a DaemonSet that was removed may have registered any of them
        for item in sorted(set(local).difference(daemon_sets, node_record.registered(kubectl, node))):
            yield Shortfall(item, f"{item} is not registered on {name}")


def _is_stable(pod: Pod | None) -> bool:
    return pod is not None and pods.is_ready(pod) and not node_record.has_just_restarted(pod, STABLE_SECONDS)


def _is_wanted(kubectl: Kubectl, daemon_set: Owner, node: Node) -> bool:
    found = workloads.read(kubectl, daemon_set)
    return found is not None and placement.admits(node, found["spec"]["template"]["spec"])

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Previews all drains of a rollout in one pass over the cluster's pods, of which it keeps little more than names."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, cast

from .._api import replacements, workloads
from .._api.kubectl import Kubectl
from .._api.nodes import is_ready
from .._api.pods import node_name
from .._api.schema import Node, Pod, PodDisruptionBudget
from .._core import progress
from .._core.errors import QuorumError
from . import dns_budget, eviction
from .downtime import Forecast
from .eviction import RUN, Blocker, Cordon, Policy, full_name

#: A dry run costs a kubectl process, so the plan tries one pod in each of a few namespaces. The drains try all.
SAMPLED_NAMESPACES = 20
MAX_LINES = 20


class Preview(NamedTuple):
    """The pods to evict and the evictions that budgets block now, by host, and more lines for the plan."""

    pods: dict[str, list[str]]
    blocked: dict[str, list[Blocker]]
    lines: list[str]
    warnings: list[str]


def preview_drains(
    kubectl: Kubectl,
    nodes: Mapping[str, str],
    policy: Policy,
    node_objects: Sequence[Node],
    batches: Sequence[Sequence[str]],
) -> Preview:
    """`nodes` has the node name of each host to drain, and `batches` the nodes whose pods stop, drained or not.

    Raises QuorumError if the policy forbids evicting any pod, or if admission rejects a replacement.
    """
    preview = Preview({host: [] for host in nodes}, {host: [] for host in nodes}, [], [])
    if not batches:
        return preview
    host_of, forecast = {node: host for host, node in nodes.items()}, Forecast(kubectl, node_objects, batches)
    budgets = eviction.BudgetIndex(cast(Iterator[PodDisruptionBudget], kubectl.each(eviction.BUDGETS)))
    forbidden: dict[str, list[Blocker]] = {host: [] for host in nodes}
    samples: dict[str, Pod] = {}
    stuck, rebooters = [], set()
    for pod in cast(Iterator[Pod], kubectl.each("/api/v1/pods")):
        host, owner = host_of.get(node_name(pod)), workloads.controller(pod)
        if owner and owner.kind == "DaemonSet" and "kured" in owner.name.split("-"):
            rebooters.add(owner)
        if host and eviction.is_stuck(pod):
            stuck.append(f"not waited for: {full_name(pod)} on {host} has finished, but a finalizer keeps it")
        if not eviction.to_evict([pod]):
            continue
        matching = budgets.of(pod) if host else []
        forecast.add(pod, any((one.get("status") or {}).get("desiredHealthy") for one in matching))
        if host:
            preview.pods[host].append(full_name(pod))
            if owner and workloads.is_serving(pod) and len(samples) < SAMPLED_NAMESPACES:
                samples.setdefault(owner.namespace, pod)
            _merge(forbidden[host], eviction.policy_violations([pod], policy))
            _merge(preview.blocked[host], eviction.blocked_by_budgets([pod], dns_budget.others(matching)))
    if refused := [f"{host}: {one}" for host, violations in forbidden.items() for one in violations]:
        listed = "; ".join(progress.summarize(refused, "forbidden-evictions"))
        fix = "move or delete these pods, or set the variable shown with each pod, then run again"
        raise QuorumError("E2551", f"the drain settings do not allow evicting these pods: {listed}", fix)
    if not policy.allow_downtime:
        _require_admission(kubectl, samples.values(), node_objects)
    _shorten_blockers(preview)
    preview.lines.extend(progress.summarize(list(forecast.lines()), "downtime", MAX_LINES))
    preview.lines.extend(progress.summarize(stuck, "stuck-pods"))
    preview.warnings.extend(
        f"W2515 {one} may reboot another node during this run. Fix: hold kured's lock until the run has finished."
        for one in sorted(rebooters)
    )
    return preview


def _require_admission(kubectl: Kubectl, samples: Iterable[Pod], nodes: Sequence[Node]) -> None:
    if any(Cordon.of(node).purpose == RUN for node in nodes):
        return  # a webhook may be waiting for the node that an interrupted run has yet to uncordon
    ready = {node["metadata"]["name"] for node in nodes if is_ready(node)}
    for pod in samples:
        if node_name(pod) in ready and (rejected := replacements.lasting_rejections(kubectl, [pod])):
            raise replacements.error(rejected)


def _shorten_blockers(preview: Preview) -> None:
    """Of a long list, keep the first blocker of each host."""
    further = [f"{host}: {one}" for host, blockers in preview.blocked.items() for one in blockers[1:]]
    if len(further) > MAX_LINES:
        preview.lines.append(f"also blocked: {'; '.join(progress.summarize(further, 'blocked-evictions', 1))}")
        for blockers in preview.blocked.values():
            del blockers[1:]


def _merge(blockers: list[Blocker], more: Iterable[Blocker]) -> None:
    for new in more:
        index = next((index for index, one in enumerate(blockers) if one.why == new.why), None)
        if index is None:
            blockers.append(new)
        else:
            blockers[index] = Blocker(blockers[index].pods + new.pods, new.why)

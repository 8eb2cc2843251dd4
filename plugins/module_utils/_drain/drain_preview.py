# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Previews all drains of a rollout in one pass over the cluster's pods, of which it keeps little more than names."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, cast

from .._api import references, replacements, workloads
from .._api.kubectl import Kubectl
from .._api.nodes import is_ready
from .._api.pods import node_name
from .._api.schema import Node, Pod, PodDisruptionBudget
from .._api.workloads import Owner
from .._core import progress
from .._core.errors import QuorumError
from .._core.module import Json
from . import budgets, dns_budget, eviction
from .downtime import Forecast
from .eviction import RUN, Blocker, Cordon, Policy, full_name
from .placement import Placement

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
    rebooted: Collection[str] = (),
) -> Preview:
    """`nodes` has the node name of each host to drain, and `batches` the nodes whose pods stop, drained or not.

    On the nodes that are `rebooted`, DaemonSet pods stop too. Raises QuorumError if the policy forbids evicting any
    pod, or if a replacement would be rejected or not start.
    """
    preview = Preview({host: [] for host in nodes}, {host: [] for host in nodes}, [], [])
    if not batches:
        return preview
    host_of, placement = {node: host for host, node in nodes.items()}, Placement(kubectl, node_objects)
    forecast, outlook = Forecast(placement, node_objects, batches), budgets.Outlook(kubectl, placement.is_pinned)
    ready = {node["metadata"]["name"] for node in node_objects if is_ready(node)}
    stopping = ready & {node for batch in batches for node in batch}
    users: dict[Owner, dict[Owner, str]] = {}  # a pod's name for each workload, by the object that it requires
    index = eviction.BudgetIndex(cast(Iterator[PodDisruptionBudget], kubectl.each(eviction.BUDGETS)))
    forbidden: dict[str, list[Blocker]] = {host: [] for host in nodes}
    samples: dict[str, Pod] = {}
    stuck, rebooters = [], set()
    for pod in cast(Iterator[Pod], kubectl.each("/api/v1/pods")):
        host, owner = host_of.get(node_name(pod)), workloads.controller(pod)
        if owner and owner.kind == "DaemonSet" and "kured" in owner.name.split("-"):
            rebooters.add(owner)
        if host and eviction.is_stuck(pod):
            stuck.append(f"not waited for: {full_name(pod)} on {host} has finished, but a finalizer keeps it")
        is_evicted, workload = bool(eviction.to_evict([pod])), workloads.of(pod)
        stops = node_name(pod) in stopping and (is_evicted or node_name(pod) in rebooted)
        if stops and workload and workloads.is_serving(pod):
            for needed in references.required(workload.namespace, cast(Json, pod["spec"])):
                users.setdefault(needed, {})[workload] = pod["metadata"]["name"]
        if not is_evicted:
            continue
        matching = index.of(pod) if host else []
        enforced = budgets.enforced(matching, policy.ignored_budgets)
        forecast.add(pod, enforced if dns_budget.others(matching) else matching)
        if host:
            preview.pods[host].append(full_name(pod))
            if owner and workloads.is_serving(pod) and len(samples) < SAMPLED_NAMESPACES:
                samples.setdefault(owner.namespace, pod)
            _merge(forbidden[host], eviction.policy_violations([pod], policy))
            outlook.add(host, pod, enforced)
    if refused := [f"{host}: {one}" for host, violations in forbidden.items() for one in violations]:
        listed = "; ".join(progress.summarize(refused, "forbidden-evictions"))
        fix = "move or delete these pods, or set the variable shown with each pod, then run again"
        raise QuorumError("E2551", f"the drain settings do not allow evicting these pods: {listed}", fix)
    unstartable = _unstartable(kubectl, users)
    # After an interrupted run, a webhook may be waiting for the node that has yet to be uncordoned.
    if not (policy.allow_downtime or any(Cordon.of(node).purpose == RUN for node in node_objects)):
        _require_replacements(kubectl, (pod for pod in samples.values() if node_name(pod) in ready), unstartable)
    _add_verdicts(preview, {host: outlook.of(host) for host in nodes}, policy)
    lines = [f"cannot restart: {owner}: {why}" for owner, why in unstartable.items()]
    preview.lines.extend(progress.summarize(lines, "unstartable-pods"))
    preview.lines.extend(progress.summarize(list(forecast.lines()), "downtime", MAX_LINES))
    preview.lines.extend(progress.summarize(stuck, "stuck-pods"))
    preview.warnings.extend(
        f"W2515 {one} may reboot another node during this run. Fix: hold kured's lock until the run has finished."
        for one in sorted(rebooters)
    )
    return preview


def _unstartable(kubectl: Kubectl, users: Mapping[Owner, Mapping[Owner, str]]) -> dict[Owner, str]:
    """A workload's template may no longer name the object that its running pod was started with."""
    suspects = {owner: name for gone in references.missing(kubectl, users) for owner, name in users[gone].items()}
    found = {owner: cast("Pod | None", kubectl.get("pod", name, owner.namespace)) for owner, name in suspects.items()}
    return {owner: why for owner, pod in found.items() if pod and (why := replacements.deleted_objects(kubectl, pod))}


def _require_replacements(kubectl: Kubectl, samples: Iterable[Pod], unstartable: Mapping[Owner, str]) -> None:
    if unstartable:
        raise replacements.error(unstartable)
    for pod in samples:
        if rejected := replacements.lasting_rejections(kubectl, [pod]):
            raise replacements.error(rejected)


def _add_verdicts(preview: Preview, verdicts: Mapping[str, budgets.Verdict], policy: Policy) -> None:
    for host, verdict in verdicts.items():
        preview.blocked[host] += verdict.never + verdict.blocked
    _shorten_blockers(preview)
    if closed := [name for verdict in verdicts.values() for name in verdict.budgets][:MAX_LINES]:
        override = budgets.override([*policy.ignored_budgets, *closed])
        preview.lines.append(f"budgets that cannot open: add replicas, or accept the downtime with {override}")
    waits = [
        f"the drain of {host} waits for {one.why} to release {', '.join(one.pods)}"
        for host, verdict in verdicts.items()
        for one in verdict.wait
    ]
    preview.lines.extend(progress.summarize(waits, "awaited-budgets"))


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

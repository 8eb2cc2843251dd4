# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Predicts what PodDisruptionBudgets do to a drain: allow it, make it wait for an operator, or never allow it.

Operators keep a budget closed until they have reacted to the cordon, for example with a switchover. A budget therefore
counts as permanently closed only if it covers whole workloads with too few replicas, where no other pod can take over.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from .._api import workloads
from .._api.kubectl import Kubectl
from .._api.schema import Pod, PodDisruptionBudget
from .._api.workloads import Owner
from . import dns_budget, eviction
from .eviction import Blocker, full_name

KIND = "PodDisruptionBudget"
IGNORE = "kube_drain_ignore_budgets"


def reference(budget: PodDisruptionBudget) -> Owner:
    return Owner("policy", KIND, budget["metadata"]["namespace"], budget["metadata"]["name"])


def is_open(budget: PodDisruptionBudget) -> bool:
    return bool((budget.get("status") or {}).get("disruptionsAllowed"))


def enforced(budgets: Sequence[PodDisruptionBudget], ignored: Collection[str]) -> list[PodDisruptionBudget]:
    """Those of a pod's budgets that can make a drain fail. A pod is exempt only if all of them are ignored."""
    found = dns_budget.others(budgets)
    return [] if all(full_name(one) in ignored for one in found) else found


def override(names: Iterable[str]) -> str:
    """The option of ansible-playbook that ignores these budgets."""
    return f"-e {shlex.quote(json.dumps({IGNORE: sorted(set(names))}))}"


class Verdict(NamedTuple):
    """The pods of a node that can `never` be evicted, with their `budgets`, and those that cannot be evicted now.

    The latter are `blocked` because their application is unhealthy, or else they `wait` for an operator.
    """

    never: list[Blocker]
    budgets: list[str]
    blocked: list[Blocker]
    wait: list[Blocker]


@dataclass
class _Group:
    """The pods on one node that have the same budgets."""

    budgets: Sequence[PodDisruptionBudget]
    blocked: list[str] = field(default_factory=list)
    pinned: list[str] = field(default_factory=list)
    owners: set[Owner | None] = field(default_factory=set)
    may_finish: bool = False


class Outlook:
    """Takes the pods to evict one at a time, and keeps only the names of those that may be held up."""

    def __init__(self, kubectl: Kubectl, is_pinned: Callable[[Pod], bool]) -> None:
        self._kubectl, self._is_pinned = kubectl, is_pinned
        self._groups: dict[str, dict[tuple[str, ...], _Group]] = {}

    def add(self, node: str, pod: Pod, budgets: Sequence[PodDisruptionBudget]) -> None:
        is_blocked, is_serving = eviction.is_blocked(pod, budgets), workloads.is_serving(pod)
        is_pinned = bool(budgets) and is_serving and not eviction.tolerates_cordon(pod) and self._is_pinned(pod)
        if is_blocked or is_pinned:
            groups = self._groups.setdefault(node, {})
            group = groups.setdefault(tuple(map(full_name, budgets)), _Group(budgets))
            group.blocked += [full_name(pod)] * is_blocked
            group.pinned += [full_name(pod)] * is_pinned
            group.owners.add(workloads.of(pod))
            group.may_finish |= workloads.runs_to_completion(pod)

    def of(self, node: str) -> Verdict:
        verdict = Verdict([], [], [], [])
        for names, group in self._groups.get(node, {}).items():
            status = group.budgets[0].get("status") or {}
            if why := self._why_never(group):
                verdict.never.append(Blocker(tuple(group.blocked or group.pinned), why))
                verdict.budgets.extend(names)
            elif group.blocked and len(names) == 1 and 0 < status.get("expectedPods", 0) <= status["currentHealthy"]:
                verdict.wait.append(Blocker(tuple(group.blocked), eviction.describe(group.budgets[0])))
            elif group.blocked:
                verdict.blocked.append(Blocker(tuple(group.blocked), eviction.refusal(group.budgets)))
        return verdict

    def _why_never(self, group: _Group) -> str:
        budget, operators = group.budgets[0], set(filter(None, map(workloads.controller, group.budgets)))
        if group.may_finish or not operators <= group.owners:
            return ""
        if len(group.budgets) > 1:
            return eviction.refusal(group.budgets) if group.blocked and not operators else ""
        status = budget.get("status") or {}
        expected, required = status.get("expectedPods", 0), status.get("desiredHealthy", 0)
        is_current = status.get("observedGeneration", 0) >= budget["metadata"].get("generation", 0)
        if not (is_current and expected) or max(1, len(group.pinned)) <= expected - required:
            return ""
        replicas = [workloads.replicas(self._kubectl, owner) if owner else 1 for owner in group.owners]
        if not all(replicas) or sum(filter(None, replicas)) > expected:
            return ""
        pinned = f", and {len(group.pinned)} can run only on this node" if expected > required else ""
        return f"{eviction.describe(budget)} requires {required} of {expected} pods to stay ready{pinned}"

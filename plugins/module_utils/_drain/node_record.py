# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a node provided before it was disturbed. The record stays on the Node until all of it is back.

Otherwise a repeated run would take what it broke for something that was broken already, and go on to the next node.
"""

from __future__ import annotations

import json
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import cast

from .._api import pods, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Node, Pod, PodDisruptionBudget, condition
from .._api.workloads import Owner
from . import budgets, dns_budget, eviction, replicated_volumes

#: The annotation with the record, and the label by which such Nodes are listed.
RECORD = "quorum.kubernetes/evicted-workloads"
CRASH_LOOP_SECONDS = 60
DAEMON_SET, CSI_DRIVER, RESOURCE = "DaemonSet", "CSIDriver", "Resource"


@dataclass(frozen=True)
class Record:
    """`needs` has a number for each object. 0 means that it was broken or closed before.

    - a workload: its ready pods in the cluster
    - a budget: the pods that it expected
    - a DaemonSet, a CSI driver, a device plugin's resource or a replicated volume: 1

    `operators` has the owner of each budget that has one.
    """

    needs: dict[Owner, int] = field(default_factory=dict)
    operators: dict[Owner, Owner] = field(default_factory=dict)
    is_drained: bool = True

    @classmethod
    def of(cls, node: Node) -> Record:
        """A record may have only the workloads, without `operators` and `drained`."""
        try:
            stored = json.loads(node["metadata"]["annotations"][RECORD])
            operators = {_parse(key): _parse(owner) for key, owner in stored.pop("operators", {}).items()}
            is_drained = bool(stored.pop("drained", True))
            return cls({_parse(key): int(count) for key, count in stored.items()}, operators, is_drained)
        except (AttributeError, KeyError, TypeError, ValueError):  # absent, or edited manually
            return cls()

    def store(self, kubectl: Kubectl, node: str) -> None:
        stored = {
            **{"/".join(item): count for item, count in self.needs.items()},
            "operators": {"/".join(item): "/".join(owner) for item, owner in self.operators.items()},
            "drained": self.is_drained,
        }
        label, text = ("true", json.dumps(stored)) if any(self.needs.values()) else (None, None)
        kubectl.patch(
            "node", node, {"metadata": {"labels": {RECORD: label}, "annotations": {RECORD: text}}}, kind="merge"
        )

    def merged(self, other: Record) -> Record:
        needs = {**self.needs, **{item: max(count, self.needs.get(item, 0)) for item, count in other.needs.items()}}
        return Record(needs, {**self.operators, **other.operators}, self.is_drained and other.is_drained)

    def only(self, items: Iterator[Owner]) -> Record:
        return replace(self, needs={item: self.needs[item] for item in items})

    def applications(self, item: Owner) -> set[Owner]:
        """An operator may replace its budgets, so its own object stands for them."""
        return {item, self.operators.get(item, item)}


def is_local(item: Owner) -> bool:
    """Whether the node itself has to provide it."""
    return (item.group, item.kind) in (("apps", DAEMON_SET), ("", CSI_DRIVER), ("", RESOURCE))


def is_budget(item: Owner) -> bool:
    return (item.group, item.kind) == ("policy", budgets.KIND)


def is_workload(item: Owner) -> bool:
    return not (is_local(item) or is_budget(item) or replicated_volumes.is_volume(item))


def take(kubectl: Kubectl, node: Node) -> Record:
    """What the node provides now."""
    name = node["metadata"]["name"]
    present = pods.on_node(kubectl, name)
    serving = [pod for pod in present if workloads.is_serving(pod) and workloads.of(pod)]
    found = budgets_in(kubectl, {pod["metadata"]["namespace"] for pod in serving})
    # A registration outlasts a broken plugin, and does not name its DaemonSet.
    is_broken = any(eviction.controller_kind(pod) == DAEMON_SET and not pods.is_ready(pod) for pod in present)
    index, needs = eviction.BudgetIndex(found), dict.fromkeys(() if is_broken else registered(kubectl, node), 1)
    required = [pod for pod in serving if _must_return(pod, bool(index.of(pod)))]
    for owner, here in Counter(map(workloads.of, required)).items():
        if owner:
            needs[owner] = 1 if is_local(owner) else max(here, workloads.counts(kubectl, owner).ready)
    own = {budgets.reference(budget) for pod in required for budget in index.of(pod)}
    operators = {budgets.reference(one): owner for one in found if (owner := workloads.controller(one))}
    involved = {operators[item] for item in own if item in operators}
    for budget in found:
        if (item := budgets.reference(budget)) in own or operators.get(item) in involved:
            needs[item] = max(1, budget["status"].get("expectedPods", 0)) if budgets.is_open(budget) else 0
    volumes = set(replicated_volumes.on_node(kubectl, name, set(filter(None, map(workloads.of, serving)))))
    degraded = replicated_volumes.degraded(kubectl, volumes)
    needs.update({volume: int(volume not in degraded) for volume in volumes})
    return Record(needs, {item: owner for item, owner in operators.items() if item in needs})


def budgets_in(kubectl: Kubectl, namespaces: set[str]) -> Sequence[PodDisruptionBudget]:
    paths = (f"/apis/policy/v1/namespaces/{name}/poddisruptionbudgets" for name in sorted(namespaces))
    return dns_budget.others([cast(PodDisruptionBudget, one) for path in paths for one in kubectl.each(path)])


def registered(kubectl: Kubectl, node: Node) -> Iterator[Owner]:
    """The CSI drivers and the resources, such as nvidia.com/gpu, that plugins have registered with the kubelet.

    A starting kubelet leaves the CSINode's drivers as they are, so one may be listed before it has registered again.
    """
    for name, amount in (node["status"].get("allocatable") or {}).items():
        if "/" in name and amount != "0":
            yield Owner("", RESOURCE, *name.split("/", 1))
    for one in kubectl.each("/apis/storage.k8s.io/v1/csinodes", fields=f"metadata.name={node['metadata']['name']}"):
        yield from (Owner("", CSI_DRIVER, "", driver["name"]) for driver in one["spec"].get("drivers") or ())


def has_just_restarted(pod: Pod, seconds: float) -> bool:
    """A pod in a crash loop is ready for a moment after each restart."""
    ready_since = condition(pod["status"], "Ready").get("lastTransitionTime")
    restarted = (one for one in pod["status"].get("containerStatuses") or () if one.get("restartCount"))
    starts = (one.get("state", {}).get("running", {}).get("startedAt") or ready_since for one in restarted)
    return any(since and time.time() - pods.parse_time(since) < seconds for since in starts)


def _must_return(pod: Pod, has_budget: bool) -> bool:
    """Some operators restart their pods themselves, and protect them with a budget."""
    is_service = not workloads.runs_to_completion(pod) or (has_budget and eviction.controller_kind(pod) != "Job")
    return is_service and not has_just_restarted(pod, CRASH_LOOP_SECONDS)


def _parse(key: str) -> Owner:
    return Owner(*key.split("/"))

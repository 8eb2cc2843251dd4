# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The rules of a drain: which pods are evicted, which stay on the node, and what blocks an eviction.

They follow ``kubectl drain`` (k8s.io/kubectl/pkg/drain/filters.go). DaemonSet pods and static pods stay. Pods without a
controller and pods with an emptyDir volume are evicted only if the policy allows it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from .._api.pods import is_finished, is_ready, is_terminating
from .._api.schema import Labels, Node, Object, Pod, PodDisruptionBudget, Requirement, Selector

# The annotation on nodes that this collection has cordoned. Its value is "PURPOSE DRAIN_ID".
CORDONED = "quorum.kubernetes/cordoned"
RUN = "run"
MAINTENANCE = "maintenance"
# The taint of a cordoned node.
UNSCHEDULABLE = "node.kubernetes.io/unschedulable"
MAX_LISTED_PODS = 8
BUDGETS = "/apis/policy/v1/poddisruptionbudgets"


@dataclass(frozen=True)
class Policy:
    """What a drain may discard: data in emptyDir volumes, pods without a controller, and a workload's uptime.

    `ignored_budgets` has the NAMESPACE/NAME of the budgets whose pods are deleted if they cannot be evicted.
    """

    empty_dir: bool = True
    unmanaged: bool = False
    allow_downtime: bool = False
    ignored_budgets: Sequence[str] = ()


@dataclass(frozen=True)
class Cordon:
    """Whether a node is cordoned, for which purpose, and by which drain (both "" for a manual cordon)."""

    unschedulable: bool
    purpose: str
    holder: str = ""

    @classmethod
    def of(cls, node: Node) -> Cordon:
        annotations = (node.get("metadata") or {}).get("annotations") or {}
        unschedulable = bool((node.get("spec") or {}).get("unschedulable"))
        # kubectl uncordon leaves the annotation behind.
        purpose, _space, holder = (annotations.get(CORDONED, "") if unschedulable else "").partition(" ")
        return cls(unschedulable, purpose, holder)


@dataclass(frozen=True)
class Blocker:
    """Pods that were not evicted for the same reason."""

    pods: tuple[str, ...]
    why: str

    def __str__(self) -> str:
        more = f" and {len(self.pods) - MAX_LISTED_PODS} more" if len(self.pods) > MAX_LISTED_PODS else ""
        return f"{', '.join(self.pods[:MAX_LISTED_PODS])}{more}: {self.why}"


class BudgetIndex:
    """The budgets by namespace and one label that they require, so that a pod is compared with few of them."""

    def __init__(self, budgets: Iterable[PodDisruptionBudget]) -> None:
        self._index: dict[tuple[str, object], list[PodDisruptionBudget]] = defaultdict(list)
        for budget in budgets:
            required = (budget["spec"].get("selector") or {}).get("matchLabels") or {}
            keys = [(budget["metadata"]["namespace"], label) for label in required.items() or [None]]
            min((self._index[key] for key in keys), key=len).append(budget)

    def of(self, pod: Pod) -> list[PodDisruptionBudget]:
        namespace, labels = pod["metadata"]["namespace"], [None, *(pod["metadata"].get("labels") or {}).items()]
        return budgets_of(pod, (one for label in labels for one in self._index.get((namespace, label), ())))


def full_name(item: Object) -> str:
    return f"{item['metadata'].get('namespace', '')}/{item['metadata'].get('name', '')}"


def uid(pod: Pod) -> str:
    """The pod's UID, which distinguishes it from a later pod with the same name."""
    return pod["metadata"].get("uid", "")


def controller_kind(pod: Pod) -> str:
    owners = pod["metadata"].get("ownerReferences") or []
    return next((owner.get("kind", "") for owner in owners if owner.get("controller")), "")


def _stays_on_node(pod: Pod) -> bool:
    """Whether this is a DaemonSet pod or the mirror pod of a static pod."""
    is_mirror = "kubernetes.io/config.mirror" in (pod["metadata"].get("annotations") or {})
    return is_mirror or (controller_kind(pod) == "DaemonSet" and not is_finished(pod))


def is_stuck(pod: Pod) -> bool:
    """Whether only a finalizer keeps a deleted pod, whose containers have stopped."""
    return is_finished(pod) and is_terminating(pod) and bool(pod["metadata"].get("finalizers"))


def tolerates_cordon(pod: Pod) -> bool:
    return any(
        one.get("key") == UNSCHEDULABLE or (not one.get("key") and one.get("operator") == "Exists")
        for one in (pod.get("spec") or {}).get("tolerations") or []
    )


def to_evict(pods: Iterable[Pod]) -> list[Pod]:
    return [pod for pod in pods if not _stays_on_node(pod) and not is_stuck(pod)]


def policy_violations(pods: Iterable[Pod], policy: Policy) -> list[Blocker]:
    """The pods whose eviction the policy forbids, grouped by reason."""
    running = [pod for pod in pods if not is_finished(pod) and not is_terminating(pod)]
    unmanaged = tuple(full_name(pod) for pod in running if not controller_kind(pod))
    with_data = tuple(full_name(pod) for pod in running if _has_empty_dir(pod))
    violations = []
    if unmanaged and not policy.unmanaged:
        violations.append(Blocker(unmanaged, "not managed by a controller (set kube_drain_unmanaged to evict anyway)"))
    if with_data and not policy.empty_dir:
        violations.append(Blocker(with_data, "emptyDir data would be lost (set kube_drain_empty_dir to evict anyway)"))
    return violations


def eviction(pod: Pod) -> Mapping[str, object]:
    """The Eviction object for a pod. Its UID precondition protects a newer pod with the same name."""
    return {
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": pod["metadata"]["name"], "namespace": pod["metadata"]["namespace"]},
        "deleteOptions": {"preconditions": {"uid": uid(pod)}},
    }


def blockers(pods: Sequence[Pod], errors: dict[str, str], budgets: Sequence[PodDisruptionBudget]) -> list[Blocker]:
    """Why each pod is still on the node. `errors` has the last eviction error of each pod, by UID."""
    by_reason: dict[str, list[str]] = {}
    for pod in pods:
        reason = _blocking_reason(pod, errors.get(uid(pod), ""), budgets_of(pod, budgets))
        by_reason.setdefault(reason, []).append(full_name(pod))
    return [Blocker(tuple(names), reason) for reason, names in by_reason.items()]


def budgets_of(pod: Pod, budgets: Iterable[PodDisruptionBudget]) -> list[PodDisruptionBudget]:
    """The PodDisruptionBudgets that select a pod."""
    return [
        budget
        for budget in budgets
        if budget["metadata"].get("namespace") == pod["metadata"].get("namespace")
        and selects((budget.get("spec") or {}).get("selector"), pod["metadata"].get("labels") or {})
    ]


def blocked_by_budgets(pods: Sequence[Pod], budgets: Sequence[PodDisruptionBudget]) -> list[Blocker]:
    """The pods whose eviction a PodDisruptionBudget would block right now."""
    return blockers([pod for pod in pods if is_blocked(pod, budgets_of(pod, budgets))], {}, budgets)


def is_blocked(pod: Pod, budgets: Sequence[PodDisruptionBudget]) -> bool:
    """Whether the API server would refuse to evict a pod with these budgets (registry/core/pod/storage/eviction.go)."""
    if is_finished(pod) or is_terminating(pod) or (pod.get("status") or {}).get("phase") == "Pending":
        return False
    if len(budgets) != 1:
        return len(budgets) > 1
    spec, status = budgets[0].get("spec") or {}, budgets[0].get("status") or {}
    enough_healthy = status.get("currentHealthy", 0) >= status.get("desiredHealthy", 0) > 0
    evicts_unready = enough_healthy or spec.get("unhealthyPodEvictionPolicy") == "AlwaysAllow"
    return not status.get("disruptionsAllowed") and (is_ready(pod) or not evicts_unready)


def _blocking_reason(pod: Pod, error: str, budgets: Sequence[PodDisruptionBudget]) -> str:
    if is_terminating(pod):
        return "still terminating; check its finalizers, its grace period and the node's kubelet"
    # All PodDisruptionBudget errors contain "budget" (registry/core/pod/storage/eviction.go).
    if not budgets or (error and "budget" not in error.lower()):
        return error or "not evicted before the timeout"
    return refusal(budgets)


def refusal(budgets: Sequence[PodDisruptionBudget]) -> str:
    """Why a pod with these budgets is not evicted."""
    if len(budgets) > 1:
        return f"cannot be evicted while several PodDisruptionBudgets select it ({', '.join(map(full_name, budgets))})"
    status = budgets[0].get("status") or {}
    allowed = status.get("disruptionsAllowed") or 0
    return (
        f"blocked by {describe(budgets[0])} ({allowed} disruption{'' if allowed == 1 else 's'} "
        f"allowed, {status.get('currentHealthy', 0)} healthy, {status.get('desiredHealthy', 0)} desired)"
    )


def describe(budget: PodDisruptionBudget) -> str:
    """A budget's name, and the operator or tool that would revert an edit."""
    from .._api import ownership, workloads  # modules that do not drain need not compile these

    label = (budget["metadata"].get("labels") or {}).get("app.kubernetes.io/managed-by")
    owner = workloads.controller(budget) or ownership.owner(budget) or label
    return f"PodDisruptionBudget {full_name(budget)}" + (f" of {owner}" if owner else "")


def _has_empty_dir(pod: Pod) -> bool:
    return any("emptyDir" in volume for volume in (pod.get("spec") or {}).get("volumes") or [])


def selects(selector: Selector | None, labels: Labels) -> bool:
    """In policy/v1 a missing selector matches no pod, and an empty one matches all pods in the namespace."""
    if selector is None or not (selector.get("matchLabels") or {}).items() <= labels.items():
        return False
    return all(_matches(expression, labels) for expression in selector.get("matchExpressions") or [])


def _matches(expression: Requirement, labels: Labels) -> bool:
    key, operator = expression.get("key", ""), expression.get("operator", "")
    listed = labels.get(key) in (expression.get("values") or [])
    return {"Exists": key in labels, "DoesNotExist": key not in labels, "In": listed}.get(operator, not listed)

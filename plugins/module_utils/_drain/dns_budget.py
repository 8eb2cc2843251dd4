# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The PodDisruptionBudget of CoreDNS. It paces this collection's drains, but never makes one fail."""

from __future__ import annotations

from collections.abc import Sequence

from .._api.kubectl import Kubectl
from .._api.schema import Pod, PodDisruptionBudget, condition
from . import eviction

NAMESPACE, NAME, RESOURCE = "kube-system", "quorum-coredns", "poddisruptionbudgets"
POD_LABELS = {"k8s-app": "kube-dns"}
POD_SELECTOR = "k8s-app=kube-dns"
#: How long a drain waits for a replacement pod to become ready.
WAIT_SECONDS = 60.0
#: Unlike minAvailable, maxUnavailable permits the eviction of a single replica.
MANIFEST = {
    "apiVersion": "policy/v1",
    "kind": "PodDisruptionBudget",
    "metadata": {"name": NAME, "namespace": NAMESPACE},
    "spec": {"maxUnavailable": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow", "selector": {"matchLabels": POD_LABELS}},
}


def others(budgets: Sequence[PodDisruptionBudget]) -> list[PodDisruptionBudget]:
    """All budgets except this one."""
    return [one for one in budgets if eviction.full_name(one) != f"{NAMESPACE}/{NAME}"]


def selects(pod: Pod) -> bool:
    metadata = pod["metadata"]
    return metadata.get("namespace") == NAMESPACE and POD_LABELS.items() <= (metadata.get("labels") or {}).items()


def unblock(kubectl: Kubectl, pod: Pod, budgets: Sequence[PodDisruptionBudget], is_overdue: bool) -> None:
    """Handle the refused eviction of a CoreDNS pod: delete the pod unless a replacement may still become ready."""
    matching = eviction.budgets_of(pod, budgets)
    if others(matching) == matching:
        return
    if others(matching):  # a pod with two budgets can never be evicted, and the administrator's takes precedence
        kubectl.delete(RESOURCE, [NAME], NAMESPACE)
    elif is_overdue or any(map(_is_unschedulable, kubectl.pods(NAMESPACE, POD_SELECTOR))):
        kubectl.delete("pod", [pod["metadata"]["name"]], NAMESPACE)


def _is_unschedulable(pod: Pod) -> bool:
    return condition(pod.get("status"), "PodScheduled").get("reason") == "Unschedulable"

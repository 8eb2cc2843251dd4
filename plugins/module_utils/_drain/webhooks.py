# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds the fail-closed pod webhooks that a drain may take down, which a dry run before the eviction cannot show."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple, cast

from .._api.kubectl import Kubectl
from .._api.pods import is_finished, is_terminating
from .._api.schema import Pod
from .._api.workloads import is_serving
from .._core.module import Json
from .eviction import selects, uid


class Backend(NamedTuple):
    """A webhook's ready pods on one node. With `deadlocks`, its only pod would have to admit its own replacement."""

    webhook: str
    pods: list[Pod]
    deadlocks: bool


def backends(kubectl: Kubectl, evicted: Sequence[Pod]) -> Iterator[Backend]:
    """The webhooks that have a ready pod among these."""
    uids, namespaces = set(map(uid, evicted)), {pod["metadata"]["namespace"] for pod in evicted}
    for webhook in _pod_webhooks(kubectl):
        reference = webhook["clientConfig"].get("service") or {}
        if reference.get("namespace") not in namespaces:
            continue
        service = kubectl.get("service", reference["name"], reference["namespace"])
        if not service or not service["spec"].get("selector"):
            continue
        selector = ",".join(map("=".join, service["spec"]["selector"].items()))
        listed = cast("Iterator[Pod]", kubectl.each(f"/api/v1/namespaces/{reference['namespace']}/pods", selector))
        pods = [pod for pod in listed if not is_terminating(pod) and not is_finished(pod)]
        if ready := [pod for pod in pods if is_serving(pod) and uid(pod) in uids]:
            yield Backend(webhook["name"], ready, len(pods) == 1 and _intercepts(kubectl, webhook, pods[0]))


def due(pods: Sequence[Pod], found: Sequence[Backend]) -> list[Pod]:
    """The pods to evict now. A webhook's pods go last and one at a time, so that it admits the other replacements."""
    last = {uid(pod) for backend in found for pod in backend.pods}
    running = {uid(pod): pod for pod in pods if not is_terminating(pod)}
    if not last.issuperset(map(uid, pods)):
        return [pod for key, pod in running.items() if key not in last]
    first = {next((key for key in map(uid, backend.pods) if key in running), None) for backend in found}
    return [pod for key, pod in running.items() if key in first]


def _pod_webhooks(kubectl: Kubectl) -> Iterator[Json]:
    wanted = {"operations": {"CREATE", "*"}, "apiGroups": {"", "*"}, "resources": {"pods", "pods/*", "*", "*/*"}}
    for kind in ("mutating", "validating"):
        for configuration in kubectl.each(f"/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations"):
            for webhook in configuration.get("webhooks") or ():
                if webhook.get("failurePolicy") != "Ignore" and any(
                    all(values.intersection(rule[key]) for key, values in wanted.items())
                    for rule in webhook.get("rules") or ()
                ):
                    yield webhook


def _intercepts(kubectl: Kubectl, webhook: Json, pod: Pod) -> bool:
    """matchConditions are not evaluated, and are assumed to exempt the pod."""
    namespace = kubectl.get("namespace", pod["metadata"]["namespace"]) or {"metadata": {}}
    return (
        not webhook.get("matchConditions")
        and selects(webhook.get("namespaceSelector", {}), namespace["metadata"].get("labels") or {})
        and selects(webhook.get("objectSelector", {}), pod["metadata"].get("labels") or {})
    )

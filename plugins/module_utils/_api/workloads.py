# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The workload that a pod belongs to, and how many of its pods are ready."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, cast

from .._core.errors import QuorumError
from .._core.module import Json
from .kubectl import Kubectl
from .pods import is_ready, is_terminating
from .schema import Object, Pod

_REPLICATED = ("deployments.apps", "replicasets.apps", "statefulsets.apps", "replicationcontrollers")
BUILT_IN_GROUPS = ("", "apps", "batch")


class Owner(NamedTuple):
    """An object that controls pods. `group` is its API group."""

    group: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}{'/' * bool(self.namespace)}{self.name}"

    @property
    def resource(self) -> str:
        """Its type for kubectl, which also accepts the singular."""
        return f"{self.kind.lower()}{'s' * (self.group in BUILT_IN_GROUPS)}.{self.group}".rstrip(".")


class Counts(NamedTuple):
    """`desired` is None if the workload does not state it."""

    ready: int
    desired: int | None


def controller(pod: Object) -> Owner | None:
    """The object that would replace the pod, or None for a bare or static pod."""
    for one in pod["metadata"].get("ownerReferences") or ():
        if one.get("controller") and one.get("kind") != "Node":
            group = str(one.get("apiVersion", "")).rpartition("/")[0]
            return Owner(group, one["kind"], pod["metadata"].get("namespace", ""), one.get("name", ""))
    return None


def of(pod: Pod) -> Owner | None:
    """Like `controller`, but a Deployment instead of its ReplicaSet, which changes with every rollout."""
    owner, revision = controller(pod), (pod["metadata"].get("labels") or {}).get("pod-template-hash")
    if owner and owner.kind == "ReplicaSet" and revision and owner.name.endswith(f"-{revision}"):
        return owner._replace(kind="Deployment", name=owner.name.removesuffix(f"-{revision}"))
    return owner


def is_serving(pod: Pod) -> bool:
    return is_ready(pod) and not is_terminating(pod)


def runs_to_completion(pod: Pod) -> bool:
    return (pod.get("spec") or {}).get("restartPolicy", "Always") != "Always"


def read(kubectl: Kubectl, owner: Owner) -> Json | None:
    """The object, or None if it is deleted."""
    found = kubectl.get(owner.resource, owner.name, owner.namespace)
    return None if not found or found["metadata"].get("deletionTimestamp") else found


def counts(kubectl: Kubectl, owner: Owner, trust_status: bool = True) -> Counts:
    """A deleted or finished workload desires no pods. An operator's are counted: its status has no common form."""
    found = _read_if_active(kubectl, owner)
    if found is None:
        return Counts(0, 0)
    if trust_status and owner.resource in _REPLICATED:
        return Counts((found.get("status") or {}).get("readyReplicas", 0), _desired(found))
    return Counts(sum(map(is_serving, pods(kubectl, owner))), _desired(found))


def replicas(kubectl: Kubectl, owner: Owner) -> int | None:
    """The `desired` of `counts`."""
    found = _read_if_active(kubectl, owner)
    return 0 if found is None else _desired(found)


def _read_if_active(kubectl: Kubectl, owner: Owner) -> Json | None:
    try:
        found = read(kubectl, owner)
    except QuorumError as error:
        if owner.group in BUILT_IN_GROUPS:
            raise
        is_crd_deleted = "the server doesn't have a resource type" in error.problem
        return None if is_crd_deleted else {}  # its conversion webhook may be down
    has_ended = found and (found.get("status") or {}).get("phase") in ("Succeeded", "Completed", "Failed", "Error")
    return None if found and has_ended and _desired(found) is None else found


def _desired(found: Json) -> int | None:
    spec, status = found.get("spec") or {}, found.get("status") or {}
    desired = spec.get("replicas", spec.get("instances", status.get("desiredNumberScheduled")))
    return desired if isinstance(desired, int) else None


def pods(kubectl: Kubectl, owner: Owner) -> Iterator[Pod]:
    found = read(kubectl, owner) if owner.group == "apps" else None
    labels = found["spec"]["selector"].get("matchLabels", {}) if found else {}
    listed = kubectl.each(f"/api/v1/namespaces/{owner.namespace}/pods", ",".join(map("=".join, labels.items())))
    return (pod for pod in cast("Iterator[Pod]", listed) if of(pod) == owner)

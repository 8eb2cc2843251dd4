# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which tool owns an object. What Helm, Argo CD or Flux owns is neither changed nor deleted.

Live objects must include their managedFields.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple, cast

from .._core.module import Json, warn
from . import objects
from .kubectl import FIELD_MANAGER
from .objects import Reference
from .schema import Object

HELM, ANOTHER_TOOL = "Helm", "another tool"
_RELEASE = "meta.helm.sh/release-name"
#: Field managers, labels and annotations. Helm's managed-by label is no proof: `helm template` renders it too.
_MARKS = {
    "Argo CD": {"argocd-controller", "argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance"},
    "Flux": {"kustomize-controller", "kustomize.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/name"},
    HELM: {_RELEASE},
}
#: kubeadm sets neither label. Charts set the first, and kubespray the second.
_NOT_KUBEADM = {"app.kubernetes.io/managed-by", "addonmanager.kubernetes.io/mode"}
_WORKLOADS = ("DaemonSet", "Deployment", "StatefulSet")


class Claim(NamedTuple):
    """The `objects` of an application that are left to `tool`. `evidence` is one that it owns."""

    objects: frozenset[Reference] = frozenset()
    tool: str = ""
    evidence: str = ""
    is_complete: bool = False

    def remainder(self, items: Sequence[Json]) -> list[Json]:
        return [item for item in items if objects.reference(item) not in self.objects]

    def report(self, name: str) -> None:
        if self.objects:
            scope = "all" if self.is_complete else len(self.objects)
            report(f"{scope} of the objects of {name}", self.tool, self.evidence)


def report(skipped: str, tool: str, evidence: str) -> None:
    warn(f"W2867 skipped {skipped}, because {tool} manages {evidence}. Fix: make the change with that tool.")


def owner(live: Json | Object) -> str:
    """The tool that manages an object, "" if there is none."""
    metadata = live.get("metadata", {})
    marks = {*(metadata.get("labels") or ()), *(metadata.get("annotations") or ())}
    marks.update(entry.get("manager", "") for entry in _entries(live))
    return next((tool for tool, own in _MARKS.items() if marks & own), "")


def kubeadm_addon_owner(live: Json | Object) -> str:
    """The owner of an object of CoreDNS or kube-proxy, "" if it is kubeadm's."""
    return owner(live) or (
        "" if _NOT_KUBEADM.isdisjoint(live.get("metadata", {}).get("labels") or ()) else ANOTHER_TOOL
    )


def owner_after_adoption(live: Json) -> str:
    """Like `owner`, for a Helm release that may be adopted. Its annotation stays, so Helm must have written last."""
    tool = owner(live)
    if tool != HELM:
        return tool
    ours = max((one.get("time", "") for one in _entries(live) if one.get("manager") == FIELD_MANAGER), default="")
    # Programs that embed Helm have their own manager name, so find the entry by the annotation that it owns.
    helm = [one for one in _entries(live) if f"f:{_RELEASE}" in str(one.get("fieldsV1"))]
    return HELM if ours and any(one.get("time", "") > ours for one in helm) else ""


def owner_before_deletion(live: Json) -> str:
    """Like `owner`, but also detects an object that somebody else has recreated under the same name."""
    managers = {one.get("manager") for one in _entries(live)}
    # Applying only a name leaves no entry. The next apply then assigns the object's fields to before-first-apply.
    is_recreated = managers and managers.isdisjoint((FIELD_MANAGER, "before-first-apply"))
    return owner(live) or (ANOTHER_TOOL if is_recreated else "")


def has_other_writer(live: Json) -> bool:
    """Whether anybody else has written the spec, as when a newer version of a shared CRD is applied over ours."""
    others = (one for one in _entries(live) if one.get("manager") != FIELD_MANAGER)
    return objects.is_unmanaged(live) or bool(owner(live)) or any("f:spec" in one.get("fieldsV1", ()) for one in others)


def claim(references: Sequence[Reference], live: Sequence[Json], owner_of: Callable[[Json], str] = owner) -> Claim:
    """What other tools own of one application. Whoever owns a workload gets all objects, because its pods need them."""
    owned = [item for item in live if owner_of(item)]
    tools = {one: owner_of(item) for one in references if (item := objects.find(one.bare, owned))}
    if not tools:
        return Claim()
    first = min(tools, key=lambda one: one.kind not in _WORKLOADS)
    is_complete = first.kind in _WORKLOADS
    return Claim(
        frozenset(references if is_complete else tools), tools[first], f"{first.kind} {first.name}", is_complete
    )


def _entries(live: Json | Object) -> list[Json]:
    return cast("list[Json]", live.get("metadata", {}).get("managedFields") or [])

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pure functions that read Node objects."""

from __future__ import annotations

from collections.abc import Container
from typing import TypedDict

from .._core.errors import one_line
from .schema import Labels, Node, PodSpec, Requirement, Taint, Term, condition

ROLE_LABEL = "node-role.kubernetes.io/"
CONTROL_PLANE_ROLE = "control-plane"
CONTROL_PLANE_LABEL = ROLE_LABEL + CONTROL_PLANE_ROLE
# kubeadm's mark-control-plane phase sets both labels.
CONTROL_PLANE_LABELS = {CONTROL_PLANE_LABEL: "", "node.kubernetes.io/exclude-from-external-load-balancers": ""}
CONTROL_PLANE_TAINT: Taint = {"key": CONTROL_PLANE_LABEL, "effect": "NoSchedule"}
PENDING_TAINT: Taint = {"key": "quorum.kubernetes/pending-drain", "effect": "PreferNoSchedule"}
#: Kubernetes deletes such a node's pods and detaches its volumes. The value tells it from an administrator's taint.
OUT_OF_SERVICE: Taint = {"key": "node.kubernetes.io/out-of-service", "value": "quorum", "effect": "NoExecute"}
LIFECYCLE_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
#: The annotation in which flannel records the address at which other nodes reach this one.
FLANNEL_IP = "flannel.alpha.coreos.com/public-ip"


class NodeSummary(TypedDict):
    """The fields of a Node that plans and health checks need. `reason` says why it is not Ready."""

    name: str
    ready: bool
    reason: str
    version: str
    roles: list[str]
    taints: list[Taint]
    labels: Labels
    internal_ip: str
    flannel_ip: str
    unschedulable: bool


def summary(node: Node) -> NodeSummary:
    metadata, spec, status = node.get("metadata") or {}, node.get("spec") or {}, node.get("status") or {}
    labels = metadata.get("labels") or {}
    internal_ips = (one.get("address", "") for one in status.get("addresses") or [] if one.get("type") == "InternalIP")
    return {
        "name": metadata.get("name", ""),
        "ready": is_ready(node),
        "reason": not_ready_reason(node) or "",
        "version": (status.get("nodeInfo") or {}).get("kubeletVersion", "").lstrip("v"),
        "roles": sorted(label[len(ROLE_LABEL) :] for label in labels if label.startswith(ROLE_LABEL)),
        "taints": spec.get("taints") or [],
        "labels": labels,
        "internal_ip": next(internal_ips, ""),
        "flannel_ip": (metadata.get("annotations") or {}).get(FLANNEL_IP, ""),
        "unschedulable": bool(spec.get("unschedulable")),
    }


def is_ready(node: Node) -> bool:
    return condition(node.get("status"), "Ready").get("status") == "True"


def is_silent(node: Node) -> bool:
    """Whether the kubelet has stopped reporting."""
    return condition(node.get("status"), "Ready").get("status") == "Unknown"


def is_released(node: Node) -> bool:
    return any(taint["key"] == OUT_OF_SERVICE["key"] for taint in summary(node)["taints"])


def not_ready_reason(node: Node) -> str | None:
    """The kubelet's reason why the node is not Ready, or None if it is Ready."""
    ready = condition(node.get("status"), "Ready")
    if not ready:
        return "the kubelet has not reported yet"
    return None if is_ready(node) else one_line(ready.get("message") or ready.get("reason") or "no reason given")


def pressure(node: Node) -> list[str]:
    """The node's active problem conditions, such as DiskPressure or NetworkUnavailable, with their messages."""
    conditions = (node.get("status") or {}).get("conditions") or []
    active = [one for one in conditions if one.get("type") != "Ready" and one.get("status") == "True"]
    return [one_line(f"{one.get('type')}: {one.get('message') or one.get('reason') or ''}") for one in active]


def has_lifecycle_taint(node: Node) -> bool:
    """Whether the node still has the not-ready or unreachable taint, which is removed shortly after it is Ready."""
    return any(taint.get("key") in LIFECYCLE_TAINTS for taint in summary(node)["taints"])


def is_schedulable(node: Node, tolerated: Container[str] = ()) -> bool:
    """Whether the node is Ready, not cordoned, and has no taints except those with a `tolerated` key."""
    fields = summary(node)
    taints = [taint for taint in fields["taints"] if taint.get("key") not in tolerated]
    tainted = any(taint.get("effect") in ("NoSchedule", "NoExecute") for taint in taints)
    return fields["ready"] and not fields["unschedulable"] and not tainted


def selects(pod_spec: PodSpec, node: Node) -> bool:
    """Whether a pod's nodeSelector and required node affinity match a node. Gt and Lt always match."""
    labels, fields = node["metadata"].get("labels") or {}, {"metadata.name": node["metadata"].get("name", "")}

    def matches(expression: Requirement, values: Labels) -> bool:
        exists, listed = expression["key"] in values, values.get(expression["key"]) in expression.get("values", ())
        outcomes = {"In": listed, "NotIn": not listed, "Exists": exists, "DoesNotExist": not exists}
        return outcomes.get(expression["operator"], True)

    terms = required_terms(pod_spec) or [{}]
    has_affinity = any(
        all(matches(one, labels) for one in term.get("matchExpressions") or ())
        and all(matches(one, fields) for one in term.get("matchFields") or ())
        for term in terms
    )
    return has_affinity and (pod_spec.get("nodeSelector") or {}).items() <= labels.items()


def required_terms(pod_spec: PodSpec) -> list[Term]:
    affinity = (pod_spec.get("affinity") or {}).get("nodeAffinity") or {}
    return (affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}).get("nodeSelectorTerms") or []

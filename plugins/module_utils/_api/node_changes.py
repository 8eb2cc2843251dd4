# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Computes and applies changes to a Node's labels, taints and cordon.

Only the labels and taints in the inventory are set. All others are kept, including those removed from the inventory.
Each change also removes the collection's temporary taints that no longer apply.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TypedDict

from .._core.errors import QuorumError
from .kubectl import Kubectl
from .nodes import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT, OUT_OF_SERVICE, PENDING_TAINT, is_silent
from .schema import Labels, Node, Taint

# The node controller also writes taints, so a patch may conflict and must then be recomputed.
ATTEMPTS = 5


class NodeSettings(TypedDict, total=False):
    """The desired settings of a node. Labels and taints are user input, and a null value removes a label."""

    name: str
    labels: Mapping[str, object]
    taints: Sequence[Mapping[str, object]]
    schedulable: bool | None
    control_plane_taint: bool | None  # unless None, kubeadm's control plane labels are set too


class LabelsAndTaints(TypedDict):
    labels: Labels
    taints: list[Taint]


class _MetadataPatch(TypedDict, total=False):
    resourceVersion: str
    labels: dict[str, str | None]


class _SpecPatch(TypedDict, total=False):
    taints: list[Taint] | None
    unschedulable: bool | None


class NodePatch(TypedDict, total=False):
    """A JSON merge patch (RFC 7386), in which null deletes a field."""

    metadata: _MetadataPatch
    spec: _SpecPatch


def patch(node: Node, desired: NodeSettings) -> NodePatch:
    """The patch that gives a Node the desired settings, or {} if it has them.

    A merge patch replaces the whole list of taints, so the resourceVersion is included to detect concurrent changes.
    """
    labels, taints = _label_changes(node, desired), _merged_taints(node, desired)
    spec: _SpecPatch = {}
    if taints != _taints(node):
        spec["taints"] = taints or None
    cordoned = bool(node["spec"].get("unschedulable"))
    if desired.get("schedulable") == cordoned:
        spec["unschedulable"] = None if cordoned else True
    if not labels and not spec:
        return {}
    metadata: _MetadataPatch = {"resourceVersion": node["metadata"].get("resourceVersion", "")}
    if labels:
        metadata["labels"] = labels
    return {"metadata": metadata, "spec": spec} if spec else {"metadata": metadata}


def apply(kubectl: Kubectl, desired: NodeSettings, change: NodePatch) -> None:
    """Patch one node. After a conflict, recompute the patch for the current Node, unless it has been deleted."""
    for attempt in range(1, ATTEMPTS + 1):
        try:
            kubectl.patch("node", desired["name"], change, kind="merge")
            return
        except QuorumError as error:
            if not ("Conflict" in error.problem or "NotFound" in error.problem) or attempt == ATTEMPTS:
                raise
        node = kubectl.node(desired["name"])
        change = patch(node, desired) if node else {}
        if not change:
            return


def differs(current: LabelsAndTaints | None, desired: NodeSettings) -> bool:
    """Whether a node needs a patch. `current` is None if it has not joined yet."""
    return current is None or bool(
        patch({"metadata": {"labels": current["labels"]}, "spec": {"taints": current["taints"]}}, desired)
    )


def describe(node: Node, change: NodePatch) -> tuple[list[str], list[str]]:
    """The lines before and after a patch, for a diff."""
    name, current = node["metadata"]["name"], node["metadata"].get("labels") or {}
    labels, spec = change.get("metadata", {}).get("labels", {}), change.get("spec", {})
    before = [f"{name} label {key}={current[key]}" for key in labels if key in current]
    after = [f"{name} label {key}={value}" for key, value in labels.items() if value is not None]
    if "taints" in spec:
        before += [f"{name} taint {_format_taint(taint)}" for taint in _taints(node)]
        after += [f"{name} taint {_format_taint(taint)}" for taint in spec["taints"] or []]
    if "unschedulable" in spec:
        before.append(f"{name} is {'schedulable' if spec['unschedulable'] else 'cordoned'}")
        after.append(f"{name} is {'cordoned' if spec['unschedulable'] else 'schedulable'}")
    return before, after


def _label_changes(node: Node, desired: NodeSettings) -> dict[str, str | None]:
    defaults = {} if desired.get("control_plane_taint") is None else CONTROL_PLANE_LABELS
    labels = {**defaults, **(desired.get("labels") or {})}
    values = {key: None if value is None else label_value(value) for key, value in labels.items()}
    return {key: value for key, value in values.items() if (node["metadata"].get("labels") or {}).get(key) != value}


def label_value(value: object) -> str:
    """A label value as a string. YAML's true becomes ``true``."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def _merged_taints(node: Node, desired: NodeSettings) -> list[Taint]:
    requested = [_parse_taint(taint) for taint in desired.get("taints") or []]
    if desired.get("control_plane_taint"):
        requested.append(CONTROL_PLANE_TAINT)
    removed = [_taint_id(CONTROL_PLANE_TAINT)] if desired.get("control_plane_taint") is False else []
    removed.append(_taint_id(PENDING_TAINT))  # unless it is requested
    merged = [taint for taint in _taints(node) if is_silent(node) or not OUT_OF_SERVICE.items() <= taint.items()]
    for taint in requested:
        matching = [index for index, existing in enumerate(merged) if _taint_id(existing) == _taint_id(taint)]
        if not matching:
            merged.append(taint)
        elif merged[matching[0]].get("value", "") != taint.get("value", ""):
            merged[matching[0]] = taint
    return [taint for taint in merged if _taint_id(taint) not in removed or taint in requested]


def _parse_taint(setting: Mapping[str, object]) -> Taint:
    if not setting.get("key") or not setting.get("effect"):
        raise QuorumError(
            "E2221",
            f"the node taint {setting} needs both a key and an effect",
            "set both, for example {key: dedicated, effect: NoSchedule}",
        )
    taint: Taint = {"key": str(setting["key"]), "effect": str(setting["effect"])}
    if setting.get("value") not in (None, ""):
        taint["value"] = label_value(setting["value"])
    return taint


def _taints(node: Node) -> list[Taint]:
    return list(node["spec"].get("taints") or [])


def _taint_id(taint: Taint) -> tuple[str, str]:
    return taint["key"], taint["effect"]


def _format_taint(taint: Taint) -> str:
    return f"{taint['key']}={taint.get('value', '')}:{taint['effect']}"

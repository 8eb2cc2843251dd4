# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The RuntimeClasses of additional container runtimes, and the node labels that they select."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .._api.kubectl import FIELD_MANAGER, Kubectl

RESOURCE = "runtimeclasses"
LABEL_PREFIX = "runtime.quorum.kubernetes/"
CURRENT, EDITED, UNMANAGED = "current", "edited", "unmanaged"
_MANAGED_BY = "app.kubernetes.io/managed-by"


def manifest(name: str) -> dict[str, object]:
    return {
        "apiVersion": "node.k8s.io/v1",
        "kind": "RuntimeClass",
        "metadata": {"name": name, "labels": {_MANAGED_BY: FIELD_MANAGER}},
        "handler": name,
        "scheduling": {"nodeSelector": {LABEL_PREFIX + name: "true"}},
    }


def states(kubectl: Kubectl) -> dict[str, str]:
    """The state of each RuntimeClass in the cluster. An EDITED one has lost its node selector."""
    found = {}
    for item in kubectl.list(RESOURCE):
        name, selector = item["metadata"]["name"], item.get("scheduling", {}).get("nodeSelector", {})
        if item["metadata"].get("labels", {}).get(_MANAGED_BY) != FIELD_MANAGER:
            found[name] = UNMANAGED
        else:
            found[name] = CURRENT if selector.get(LABEL_PREFIX + name) == "true" else EDITED
    return found


def changes(current: Mapping[str, str], desired: Collection[str]) -> tuple[list[str], list[str]]:
    """The names to apply, and those to delete. An unmanaged RuntimeClass is never changed."""
    return (
        [name for name in desired if current.get(name) not in (CURRENT, UNMANAGED)],
        [name for name, state in current.items() if name not in desired and state != UNMANAGED],
    )


def node_labels(current: Collection[str], runtimes: Collection[str]) -> dict[str, str | None]:
    """The labels of a node with these runtimes. None removes one of its `current` labels."""
    obsolete = {key: None for key in current if key.startswith(LABEL_PREFIX)}
    return {**obsolete, **{LABEL_PREFIX + name: "true" for name in runtimes}}

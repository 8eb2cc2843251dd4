# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Whether a pod can move to another node. Capacity and pod affinity are not considered."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from functools import cached_property
from itertools import islice
from typing import NamedTuple, cast

from .._api import nodes
from .._api.kubectl import Kubectl
from .._api.schema import Node, NodeSelector, Pod, PodSpec
from .._core.module import Json
from . import volumes

#: The taints for a cordon and for a node's conditions, which come and go.
_TRANSIENT_TAINTS = "node.kubernetes.io/"


class Constraints(NamedTuple):
    """The little of a pod that decides where it can run."""

    namespace: str
    spec: PodSpec
    claims: tuple[str, ...]

    @classmethod
    def of(cls, pod: Pod) -> Constraints:
        spec = {key: one for key, one in pod["spec"].items() if key in ("nodeSelector", "affinity", "tolerations")}
        return cls(pod["metadata"]["namespace"], cast(PodSpec, spec), tuple(volumes.claims(pod)))


class Placement:
    """Reads the Nodes, unless they are given, and the PersistentVolumes when they are first needed."""

    def __init__(self, kubectl: Kubectl, node_objects: Sequence[Node] = ()) -> None:
        self._kubectl, self._nodes = kubectl, node_objects
        self._is_pinned: dict[str, bool] = {}

    def is_pinned(self, pod: Pod) -> bool:
        """Whether only one node can run the pod, even if all nodes are in service."""
        constraints = Constraints.of(pod)
        key = self.key(constraints)
        if key not in self._is_pinned:
            self._nodes = self._nodes or self._kubectl.nodes()
            eligible = (node for node in self._nodes if self.allows(constraints, node))
            self._is_pinned[key] = len(list(islice(eligible, 2))) < 2
        return self._is_pinned[key]

    def key(self, constraints: Constraints) -> str:
        """Equal for pods that can run on the same nodes."""
        return json.dumps([constraints.spec, self._required(constraints)])

    def allows(self, constraints: Constraints, node: Node) -> bool:
        return admits(node, constraints.spec) and all(can_mount(node, one) for one in self._required(constraints))

    def obstacle(self, constraints: Constraints, others: Sequence[Node]) -> str:
        """Why the pod cannot move to any of these nodes, "" if it can."""
        for claim in constraints.claims:
            required = self._volume_affinity.get((constraints.namespace, claim), {})
            if required and not any(can_mount(node, required) for node in others):
                return f"no other node can mount its volume {claim}"
        if any(admits(node, constraints.spec) for node in others):
            return ""
        return "no other available node matches its node selection and tolerations"

    def _required(self, constraints: Constraints) -> list[NodeSelector]:
        return [self._volume_affinity.get((constraints.namespace, claim), {}) for claim in constraints.claims]

    @cached_property
    def _volume_affinity(self) -> dict[tuple[str, str], NodeSelector]:
        return {(one.namespace, one.claim): one.affinity for one in volumes.with_node_affinity(self._kubectl)}


def can_mount(node: Node, required: NodeSelector) -> bool:
    spec: PodSpec = {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}}
    return nodes.selects(spec, node)


def admits(node: Node, spec: PodSpec) -> bool:
    """Whether the node matches a pod's node selection, and the pod tolerates its lasting taints."""
    return nodes.selects(spec, node) and all(
        any(
            one.get("key") in (None, taint["key"])
            and one.get("effect") in (None, taint["effect"])
            and (one.get("operator") == "Exists" or one.get("value") == taint.get("value"))
            for one in cast(Iterable[Json], spec.get("tolerations") or [])
        )
        for taint in node["spec"].get("taints") or ()
        if taint["effect"] != "PreferNoSchedule" and not taint["key"].startswith(_TRANSIENT_TAINTS)
    )

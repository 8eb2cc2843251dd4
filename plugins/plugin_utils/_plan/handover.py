# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans the final steps of a run: label and taint nodes, delete bootstrap tokens, fetch the admin kubeconfig."""

from collections.abc import Container, Sequence

from ...module_utils._api.node_changes import LabelsAndTaints, NodeSettings, differs
from ...module_utils._api.nodes import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT, NodeSummary
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from .model import Handover, Node


def nodes(inventory: Inventory, reachable: Container[str]) -> list[Node]:
    """The desired labels and taints of reachable nodes. An unreachable node may have no Node object yet."""
    result = []
    for host in (host for host in inventory.nodes if host in reachable):
        labels: dict[str, str | None] = {
            key: str(value) for key, value in inventory.mapping("kube_node_labels", host).items()
        }
        node = Node(name=inventory.node_name(host), labels=labels, taints=inventory.records("kube_node_taints", host))
        if inventory.is_control_plane(host):
            node["control_plane_taint"] = not inventory.takes_pods(host)
        result.append(node)
    return result


def final_steps(
    desired: Sequence[Node], changed: list[str], first_cp: HostFacts | None, admin_cp: HostFacts | None, is_new: bool
) -> Handover:
    """The final steps that are still needed. The admin kubeconfig is fetched from `admin_cp`."""
    may_have_tokens = not (first_cp and first_cp.cluster) or first_cp.cluster.tokens != []
    current = {node["name"]: _labels_and_taints(node) for node in (first_cp.cluster_nodes if first_cp else ())}
    if is_new:
        current = {node["name"]: _kubeadm_defaults(node) for node in desired}
    return {
        "nodes": [
            node for node in desired if differs(current.get(node["name"]), NodeSettings(**node, schedulable=None))
        ],
        # When nodes join a new cluster, the last step of the join deletes all tokens.
        "tokens": may_have_tokens and not (is_new and len(desired) > 1),
        "admin": admin_cp.cluster.admin if admin_cp and admin_cp.cluster and admin_cp.state == COMPLETE else "",
        "changed": changed,
    }


def _kubeadm_defaults(node: Node) -> LabelsAndTaints:
    """The labels and taints that kubeadm sets on a new node."""
    if "control_plane_taint" not in node:
        return {"labels": {}, "taints": []}
    return {"labels": CONTROL_PLANE_LABELS, "taints": [CONTROL_PLANE_TAINT] if node["control_plane_taint"] else []}


def _labels_and_taints(node: NodeSummary) -> LabelsAndTaints:
    """The labels and the well-formed taints of a node."""
    return {"labels": node["labels"], "taints": [one for one in node["taints"] if one.keys() >= {"key", "effect"}]}

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is left to do when all nodes have joined; pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ..api import node_changes
from ..api.nodes import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT
from ..inventory.model import Inventory
from ..kubeadm.host_state import COMPLETE
from .facts import Facts, mapping, sequence, text


def nodes(inventory: Inventory, facts: Mapping[str, Facts]) -> list[dict[str, object]]:
    """Labels and taints for the module kube_node, of all nodes that answered. Others may have no Node object."""
    result: list[dict[str, object]] = []
    for host in (host for host in inventory.nodes if host in facts):
        node: dict[str, object] = {
            "name": inventory.node_name(host),
            "labels": {key: str(value) for key, value in inventory.mapping("kube_node_labels", host).items()},
            "taints": inventory.records("kube_node_taints", host),
        }
        if inventory.is_control_plane(host):
            node["control_plane_taint"] = not inventory.takes_pods(host)
        result.append(node)
    return result


def left(
    inventory: Inventory,
    facts: Mapping[str, Facts],
    first: str,
    administrators: str,
    is_new: bool,
    changing: Collection[str] = (),
    delegates: Collection[str] = (),
) -> dict[str, object]:
    """The steps of the handover that this run needs. The cluster's control planes know what is done already.

    `nodes`: those with other labels or taints than the inventory's. `tokens`: whether there may be some to delete.
    `admin` identifies the administrator's kubeconfig, so that a right copy is not fetched again. `changed` names the
    nodes of the `changing` hosts, whose last heartbeat may be older than their change. `delegates` are left out.
    """
    cluster = (facts[first].cluster if first in facts else None) or {}
    found = {text(node, "name"): _settings(node) for node in (facts[first].cluster_nodes if cluster else ())}
    wanted = nodes(inventory, {host: own for host, own in facts.items() if host not in delegates})
    if is_new:
        found = {str(node["name"]): _of_kubeadm(node) for node in wanted}
    admin = facts.get(administrators, Facts())
    return {
        "nodes": [node for node in wanted if node_changes.differs(found.get(str(node["name"])), dict(node))],
        # Where nodes join a new cluster, the last step of that deletes all tokens.
        "tokens": cluster.get("tokens") != [] and not (is_new and len(wanted) > 1),
        "admin": text(admin.cluster or {}, "admin") if admin.state == COMPLETE else "",
        "changed": [inventory.node_name(host) for host in changing if host not in delegates],
    }


def _of_kubeadm(node: Mapping[str, object]) -> dict[str, object]:
    """What kubeadm gives to a new node."""
    if "control_plane_taint" not in node:
        return {"labels": {}, "taints": []}
    return {"labels": CONTROL_PLANE_LABELS, "taints": [CONTROL_PLANE_TAINT] if node["control_plane_taint"] else []}


def _settings(node: Mapping[str, object]) -> dict[str, object]:
    """Labels and taints of a node, whatever a host has answered."""
    taints = (mapping({"": one}, "") for one in sequence(node.get("taints")))
    return {"labels": mapping(node, "labels"), "taints": [one for one in taints if one.keys() >= {"key", "effect"}]}

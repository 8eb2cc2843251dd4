# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plan the removal of hosts from a cluster: their order, and the steps that each one needs.

Workers go first, then failed control planes, because they count against etcd's quorum, then healthy control planes.
Each step is checked against the quorum as if the earlier steps were done.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from .._api.nodes import CONTROL_PLANE_ROLE, NodeSummary
from .._core.addresses import etcd_peer_url
from .._core.errors import QuorumError
from .._etcd.quorum import ControlPlane, MemberView, Step, decide, find_member
from .._kubeadm.host_state import CONTROL_PLANE, WORKER

DEAD_CONTROL_PLANE = "dead_control_plane"
NOTHING = "nothing"

ORDER = (NOTHING, WORKER, DEAD_CONTROL_PLANE, CONTROL_PLANE)


@dataclass(frozen=True)
class HostToRemove:
    """A host to remove. `name` and `address` are its node name and IP; `installed` is true if it has Kubernetes."""

    host: str
    name: str
    address: str = ""
    reachable: bool = True
    installed: bool = True
    control_plane: bool = False

    @property
    def peer_url(self) -> str:
        """The peer URL of its etcd member. An unstarted member has no name and is identified only by this URL."""
        return etcd_peer_url(self.address)


@dataclass(frozen=True)
class Removal:
    """How to remove a host. `kind` is one of ORDER, and each flag says whether that step is needed."""

    host: str
    kind: str
    drain: bool
    member: bool  # remove its etcd member
    reset: bool
    node: bool  # delete its Node object


def plan(
    hosts: Sequence[HostToRemove],
    nodes: Sequence[NodeSummary],
    members: Sequence[MemberView],
    control_planes: Sequence[ControlPlane],
) -> list[Removal]:
    """The removals in order. `members` is empty with external etcd.

    Raises QuorumError E1002 for the last control plane, and E1003 if a step would endanger etcd's quorum.
    """
    by_name = {node["name"]: node for node in nodes}
    removals = [_removal(host, by_name.get(host.name), members) for host in hosts]
    removals.sort(key=lambda removal: ORDER.index(removal.kind))
    _require_control_plane(hosts, removals, nodes, control_planes)
    _check_quorum({host.host: host for host in hosts}, removals, members, control_planes)
    return removals


def _removal(host: HostToRemove, node: NodeSummary | None, members: Sequence[MemberView]) -> Removal:
    is_member = _member(host, members) is not None
    # The node of a host that was reset a moment ago is still Ready, but it has no kubelet that could stop the pods.
    ready = bool(node and node["ready"]) and (host.installed or not host.reachable)
    needs_reset = host.reachable and host.installed
    if not (node or is_member or needs_reset):
        kind = NOTHING
    elif is_member or host.control_plane or (node is not None and CONTROL_PLANE_ROLE in node["roles"]):
        kind = CONTROL_PLANE if ready and host.reachable else DEAD_CONTROL_PLANE
    else:
        kind = WORKER
    return Removal(host.host, kind, ready, is_member, needs_reset, node is not None)


def _member(host: HostToRemove, members: Sequence[MemberView]) -> MemberView | None:
    return find_member(members, host.name) or (find_member(members, host.peer_url) if host.address else None)


def _require_control_plane(
    hosts: Sequence[HostToRemove],
    removals: Sequence[Removal],
    nodes: Sequence[NodeSummary],
    control_planes: Sequence[ControlPlane],
) -> None:
    names = {host.host: host.name for host in hosts}
    removed = [names[removal.host] for removal in removals if removal.kind in (CONTROL_PLANE, DEAD_CONTROL_PLANE)]
    registered = [node["name"] for node in nodes if CONTROL_PLANE_ROLE in node["roles"]]
    remaining = [name for name in registered if name not in removed]
    if removed and not any(host.healthy and host.name in remaining for host in control_planes):
        raise QuorumError(
            "E1002",
            f"no healthy control plane would remain after removing {' and '.join(removed)}"
            + (f" (unhealthy: {', '.join(remaining)})" if remaining else ""),
            "repair or add a control plane first, or reset the whole cluster with reset.yml",
        )


def _check_quorum(
    hosts: dict[str, HostToRemove],
    removals: Sequence[Removal],
    members: Sequence[MemberView],
    control_planes: Sequence[ControlPlane],
) -> None:
    """Check the removal of each etcd member as if the earlier ones were already removed."""
    remaining = list(members)
    healthy = list(control_planes)
    for removal in removals:
        member = _member(hosts[removal.host], remaining) if removal.member else None
        if member is None:
            continue
        decision = decide(remaining, Step("remove", member.member_id), healthy)
        if not decision.allowed:
            raise QuorumError("E1003", f"{removal.host} cannot be removed: {decision.reason}", decision.fix)
        remaining = [one for one in remaining if one != member]
        healthy = [one for one in healthy if one.name != member.name]

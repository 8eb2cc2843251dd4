# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plan the removal of hosts from a cluster: their order, and the steps that each one needs.

Workers go first, then failed control planes, because they count against etcd's quorum, then healthy control planes.
Each step is checked against the quorum as if the earlier steps were done.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from .._api.nodes import CONTROL_PLANE_ROLE, NodeSummary
from .._core.addresses import etcd_peer_url
from .._core.advice import Run, advise, routes_of
from .._core.errors import QuorumError
from .._etcd.quorum import RESET_CLUSTER, ControlPlane, MemberView, Step, decide, find_member, repair_routes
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
    in_maintenance: Collection[str] = (),
    inventory_names: Mapping[str, str] | None = None,
) -> list[Removal]:
    """The removals in order. `members` is empty with external etcd. `inventory_names` maps node names to hosts.

    Raises QuorumError E1002 for the last control plane, E1003 if a step would endanger etcd's quorum, and E2504 if
    either would happen once the nodes `in_maintenance` are powered off.
    """
    host_of = inventory_names or {}
    by_name = {node["name"]: node for node in nodes}
    removals = [_removal(host, by_name.get(host.name), members) for host in hosts]
    removals.sort(key=lambda removal: ORDER.index(removal.kind))

    def check(down: Collection[str]) -> None:
        etcd = [replace(one, responds=False) if one.name in down else one for one in members]
        servers = [replace(one, healthy=False) if one.name in down else one for one in control_planes]
        _require_control_plane(hosts, removals, nodes, servers)
        _check_quorum({host.host: host for host in hosts}, removals, etcd, servers, host_of)

    check(())
    leaving = {host.name for host in hosts}
    drained = [one.name for one in control_planes if one.name in in_maintenance and one.name not in leaving]
    # Removing only failed control planes never lowers the fault tolerance.
    if drained and any(removal.kind == CONTROL_PLANE for removal in removals):
        try:
            check(drained)
        except QuorumError as error:
            names = ",".join(host_of.get(name, name) for name in drained)
            problem = f"{names} is in maintenance and may be powered off, but the remaining cluster would depend on it"
            fix = advise(Run("maintenance", {"kube_maintenance_hosts": names}, tags="end"))
            raise QuorumError("E2504", problem, fix) from error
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
            advise(*repair_routes(remaining, "control plane"), RESET_CLUSTER),
        )


def _check_quorum(
    hosts: dict[str, HostToRemove],
    removals: Sequence[Removal],
    members: Sequence[MemberView],
    control_planes: Sequence[ControlPlane],
    host_of: Mapping[str, str],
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
            fix = advise(*routes_of(decision.fix), *_remove_failed_first(members, control_planes, host_of))
            raise QuorumError("E1003", f"{removal.host} cannot be removed: {decision.reason}", fix)
        remaining = [one for one in remaining if one != member]
        healthy = [one for one in healthy if one.name != member.name]


def _remove_failed_first(
    members: Sequence[MemberView], control_planes: Sequence[ControlPlane], host_of: Mapping[str, str]
) -> list[Run]:
    """The run that removes the failed members, if the quorum rule allows it."""
    failed = [
        host_of.get(one.name, one.name)
        for one in members
        if one.name and not one.responds and decide(members, Step("remove", one.member_id), control_planes).allowed
    ]
    return [Run("remove_node", {"kube_remove_hosts": ",".join(failed)})] if failed else []

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How an etcd member starts: with its data, as part of a new cluster, or by joining an existing one. Pure.

A member without data is dangerous. If it starts a new cluster although the old one runs, or uses the identity of a
member that lost its data, it votes without knowing what it has acknowledged. So a new cluster is formed only if no
member has data. A member that lost its data is removed from the cluster and then joins as a learner.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..core.addresses import etcd_peer_url
from ..core.errors import QuorumError
from .members import ClusterView

NEW = "new"
EXISTING = "existing"


def peer_url(member: Mapping[str, Any]) -> str:
    """A member's peer URL. By default it is port 2380 of its address."""
    if not member.get("name") or not (member.get("peer_url") or member.get("address")):
        raise QuorumError("E2330", f"the member {dict(member)} has no name, or neither peer_url nor address")
    return str(member.get("peer_url") or etcd_peer_url(str(member["address"])))


def initial_cluster(members: Sequence[Mapping[str, Any]]) -> str:
    """The value of --initial-cluster."""
    return ",".join(f"{member.get('name')}={peer_url(member)}" for member in members)


def own_member(members: Sequence[Mapping[str, Any]], name: str) -> Mapping[str, Any]:
    """The member with this name. Raises QuorumError if there is none."""
    for member in members:
        if member.get("name") == name:
            return member
    raise QuorumError("E2334", f"{name} is not among the members", "Add it to the members.")


@dataclass(frozen=True)
class Start:
    """How to start: ``action`` is "form" (a new cluster), "resume" (its forming) or "join" (an existing cluster).

    ``lost`` means that the cluster has this member, and that it has lost its data.
    """

    action: str
    lost: bool = False


def decide(own_name: str, own_peer_url: str, nobody_has_data: bool, view: ClusterView, in_use: bool = False) -> Start:
    """How a member without data starts. ``view`` is what the other members report. QuorumError if that is unknown.

    ``in_use`` means that a Kubernetes cluster has its data here. With an empty etcd its kubelets would end their pods.
    """
    if nobody_has_data and in_use:
        raise QuorumError(
            "E2338",
            "no member of etcd has data, but the control planes of the cluster still exist",
            "Mount the disks if they are missing. If the data is lost, use restore.yml.",
        )
    if nobody_has_data:
        return Start("form")
    if not view.members:
        raise QuorumError(
            "E2331",
            f"this member has no data. Others have, but none of them answers: {view.error}",
            "Start the members that have data first; if all data is lost, use restore.yml.",
        )
    own = view.find(own_peer_url) or view.find(own_name)
    if own is None:
        return Start("join")
    if own.answers and own_peer_url not in own.peer_urls:
        where = ", ".join(own.peer_urls)
        raise QuorumError("E2332", f"another member is called {own_name} already ({where})", "Choose another name.")
    if own.client_urls:
        return Start("join", lost=True)
    # In the list, but never started. Either a killed run added it as a learner, or the cluster is still forming.
    # Without a leader the others wait for this member, so it must start as they did.
    has_leader = any(one.leader for one in view.views)
    return Start("join" if own.learner or has_leader else "resume")


def environment(cluster: str, state: str, token: str) -> str:
    """The environment file for the first start of a member. The unit removes it afterwards."""
    return (
        "# Only for the first start. With this file, a member that lost its data would start without them.\n"
        f'ETCD_INITIAL_CLUSTER="{cluster}"\n'
        f'ETCD_INITIAL_CLUSTER_STATE="{state}"\n'
        f'ETCD_INITIAL_CLUSTER_TOKEN="{token}"\n'
    )


def existing_cluster(view: ClusterView, own_name: str, own_peer_url: str) -> str:
    """--initial-cluster of a member that joins: exactly the present members, with the new one under its own name.

    etcd compares only peer URLs. Members that never started have no name yet, so any unique name will do.
    """
    members = []
    for member in view.members:
        for url in member.peer_urls:
            name = own_name if url == own_peer_url else member.name or member.member_id
            members.append({"name": name, "peer_url": url})
    return initial_cluster(members)

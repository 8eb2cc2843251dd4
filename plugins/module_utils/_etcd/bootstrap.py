# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How an etcd member starts: with its data, as part of a new cluster, or by joining an existing one.

Starting a member without data is dangerous. It could bootstrap a second cluster beside the running one, or vote under
its old ID without the Raft entries that it has acknowledged. So a new cluster is bootstrapped only if no member has
data. A member that lost its data is removed from the cluster and then rejoins as a learner.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, TypedDict

from .._core.addresses import etcd_peer_url
from .._core.errors import QuorumError
from .members import ClusterView

NEW = "new"
EXISTING = "existing"


class MemberSpec(TypedDict, total=False):
    """An item of the ``members`` option. It needs a name, and a peer URL or an address."""

    name: str
    address: str
    peer_url: str
    client_url: str


def peer_url(member: MemberSpec) -> str:
    """A member's peer URL. By default it is built from its address."""
    if not member.get("name") or not (member.get("peer_url") or member.get("address")):
        entry = ", ".join(f"{key}: {value}" for key, value in member.items() if value) or "empty"
        raise QuorumError(
            "E2330",
            f"the etcd member entry ({entry}) needs a name and either peer_url or address",
            "add the missing keys to this entry of the members option",
        )
    return str(member.get("peer_url") or etcd_peer_url(str(member["address"])))


def initial_cluster(members: Sequence[MemberSpec]) -> str:
    """The value of --initial-cluster."""
    return ",".join(f"{member.get('name')}={peer_url(member)}" for member in members)


def member_named(members: Sequence[MemberSpec], name: str) -> MemberSpec:
    """The member with this name. Raises QuorumError if there is none."""
    for member in members:
        if member.get("name") == name:
            return member
    raise QuorumError("E2334", f"{name} is not in the list of etcd members", "add it to the members option")


@dataclass(frozen=True)
class Start:
    """How to start: ``action`` is "form" (a new cluster), "resume" (an interrupted bootstrap) or "join".

    ``lost`` is true if the member is in the member list, but has lost its data.
    """

    action: Literal["form", "resume", "join"]
    lost: bool = False


def decide(own_name: str, own_peer_url: str, all_members_empty: bool, view: ClusterView, in_use: bool = False) -> Start:
    """Decide how a member without data starts. ``view`` is the cluster status that the other members report.

    ``in_use`` means that a Kubernetes cluster uses this etcd. Bootstrapping an empty etcd is then refused, because the
    kubelets would stop all pods.
    """
    if all_members_empty and in_use:
        raise QuorumError(
            "E2338",
            "no etcd member has data, but a Kubernetes cluster already uses this etcd. This member was not started, "
            "because an empty etcd would make the kubelets stop all pods",
            "mount the etcd data disks, or run restore.yml if the data is lost",
        )
    if all_members_empty:
        return Start("form")
    if not view.members:
        raise QuorumError(
            "E2331",
            f"this etcd member has no data, and the members that have data are unreachable: {view.error}",
            "start the members that have data first; if all data is lost, run restore.yml",
        )
    local_member = view.find(own_peer_url) or view.find(own_name)
    if local_member is None:
        return Start("join")
    if local_member.responds and own_peer_url not in local_member.peer_urls:
        urls = ", ".join(local_member.peer_urls)
        raise QuorumError(
            "E2332",
            f"another etcd member is already named {own_name} ({urls})",
            "give this host a unique name, or remove the other member first",
        )
    if local_member.client_urls:
        return Start("join", lost=True)
    # Listed but unstarted. Either an interrupted run added it as a learner, or the cluster is still bootstrapping.
    # Without a leader the others are waiting for this member, so it must start with the same flags as they did.
    has_leader = any(status.leader for status in view.views)
    return Start("join" if local_member.learner or has_leader else "resume")


def environment(cluster: str, state: str, token: str) -> str:
    """The environment file for the first start of a member. The unit removes it afterwards."""
    return (
        "# Only for the first start. While this file exists, the member can start without data.\n"
        f'ETCD_INITIAL_CLUSTER="{cluster}"\n'
        f'ETCD_INITIAL_CLUSTER_STATE="{state}"\n'
        f'ETCD_INITIAL_CLUSTER_TOKEN="{token}"\n'
    )


def existing_cluster(view: ClusterView, own_name: str, own_peer_url: str) -> str:
    """The --initial-cluster value for a joining member: the current member list, with the new member's name added.

    etcd compares only peer URLs. Unstarted members have no name yet, so any unique name will do.
    """
    members: list[MemberSpec] = []
    for member in view.members:
        for url in member.peer_urls:
            name = own_name if url == own_peer_url else member.name or member.member_id
            members.append({"name": name, "peer_url": url})
    return initial_cluster(members)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds out which node each host is: the name and the role that it has joined with."""

from collections.abc import Mapping
from functools import cached_property

from ...module_utils._api.nodes import CONTROL_PLANE_ROLE
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE, CONTROL_PLANE, NONE
from .._inventory.model import Inventory, Joined, split_list
from . import authorities


def as_joined(inventory: Inventory, facts: Mapping[str, HostFacts]) -> Inventory:
    """The inventory with the names that its nodes have in the cluster. `facts` come from `correct_states`.

    For remove_node.yml they also have their current roles, which decide the steps, the endpoint and the load balancers.
    """
    identities, is_removal = Identities(inventory, facts), inventory.deferred.get("operation") == "remove_node"
    names = {host: name for host, name in identities.claims.items() if host not in identities.clones}
    removed = split_list(inventory.text("kube_remove_hosts")) if is_removal else ()
    # A new machine may reuse a dead node's address under its own name, unless it has to replace that etcd member.
    for host, name in identities.by_address().items():
        if host not in facts:  # a Ready node may be another machine, which must not be removed in its place
            is_same = host not in removed or name == host or not identities.is_ready(name)
        else:
            is_same = is_removal or (name in identities.members and inventory.is_control_plane(host))
        if is_same:
            names[host] = name
    named = inventory.with_joined(Joined(names))
    if not is_removal:
        return named
    regrouped = inventory.with_joined(Joined(names, frozenset(Identities(named, facts).in_wrong_group())))
    return regrouped if regrouped.control_planes else named


class Identities:
    """Compares the hosts' files with the cluster's Nodes and etcd members. Hosts of other clusters do not count."""

    def __init__(self, inventory: Inventory, facts: Mapping[str, HostFacts]) -> None:
        self._inventory, self._facts = inventory, facts
        found = (facts[host] for host in inventory.nodes if host in facts)
        servers = (one for one in found if (one.state, one.role) == (COMPLETE, CONTROL_PLANE))
        self._first = first = min(servers, key=lambda one: not one.api_ready, default=HostFacts())
        self._nodes = {node["name"]: node for node in first.cluster_nodes}
        members = {member["name"] for member in first.etcd_members}
        self.members = members if first.node_name in members and not inventory.etcd_hosts else set()  # stacked ones
        labelled = (name for name, node in self._nodes.items() if CONTROL_PLANE_ROLE in node["roles"])
        self._control_planes = self.members.union(labelled)

    @cached_property
    def claims(self) -> dict[str, str]:
        """The node name in each host's kubelet certificate, unless the host has left the cluster."""
        ca, in_cluster = self._first.ca_sha256, self._control_planes.union(self._nodes)
        cas = {None, ca, *authorities.related(self._facts, ca)}
        return {
            host: one.node_name
            for host in self._inventory.nodes
            if (one := self._facts.get(host)) and one.state != NONE and one.node_name
            if (one.state == COMPLETE or one.data_loss or one.node_name in in_cluster)
            and (not ca or one.ca_sha256 in cas)
        }

    @cached_property
    def clones(self) -> dict[str, str]:
        """The hosts that have the files of another machine, each with the node name in them."""
        by_name: dict[str, list[str]] = {}
        for host, name in self.claims.items():
            by_name.setdefault(name, []).append(host)
        return {host: name for host, name in self.claims.items() if self._is_clone(host, name, by_name[name])}

    def _is_clone(self, host: str, name: str, claimants: list[str]) -> bool:
        """The node IP identifies the original, and else the inventory does. The original may not be in this run."""
        desired, others = self._inventory.desired_node_name, [one for one in claimants if one != host]
        if desired(host) == name:
            return self._has_node_ip(host) is False and any(map(self._has_node_ip, others))
        # Without --node-ip, the Node has the address of whichever kubelet reported last.
        reported = self._nodes[name].get("internal_ip", "") if name in self._nodes else ""
        return self._has_node_ip(host, reported) is False or any(
            desired(one) == name and self._facts[one].state == COMPLETE and self._has_node_ip(one) is not False
            for one in others
        )

    def _has_node_ip(self, host: str, default: str = "") -> bool | None:
        """Whether the host has the address that its files were written for, None if that is unknown."""
        facts = self._facts[host]
        address = facts.configured_node_ip or default
        return facts.interface_of(address) is not None if address and facts.addresses else None

    def is_ready(self, name: str) -> bool:
        return self._nodes[name]["ready"]

    def by_address(self) -> dict[str, str]:
        """The Node with the address of each unreachable or blank host, unless another Node has its desired name."""
        unclaimed = self._nodes.keys() - set(self.claims.values())
        names = {self._nodes[name].get("internal_ip", ""): name for name in sorted(unclaimed)}
        return {
            host: names[address]
            for host in self._inventory.nodes
            if host not in self.claims and self._inventory.desired_node_name(host) not in unclaimed
            for address in self._addresses(host)
            if address in names
        }

    def _addresses(self, host: str) -> list[str]:
        assigned = self._facts[host].addresses if host in self._facts else ()
        return [one.address for one in assigned] if assigned else self._inventory.declared_addresses(host)

    def in_wrong_group(self) -> list[str]:
        """The hosts that have joined with another role than the inventory gives them."""
        return [host for host in self._inventory.nodes if self._has_other_role(host)]

    def _has_other_role(self, host: str) -> bool:
        is_listed, facts = self._inventory.is_control_plane(host), self._facts.get(host)
        if facts and facts.state == COMPLETE:
            return host in self.claims and bool(facts.role) and (facts.role == CONTROL_PLANE) != is_listed
        # A worker's join would leave the etcd member of a failed control plane behind, and reuse its Node.
        return not is_listed and self._inventory.node_name(host) in self._control_planes

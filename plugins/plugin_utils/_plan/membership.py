# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which cluster an inventory describes, and which of its hosts belong to another one.

A cluster is identified by its CAs, including those that a rotation or a restore has retired. Where no CA can be
compared, as on a load balancer, a host belongs to the API servers that it works for, as long as they run.
"""

from collections.abc import Mapping
from functools import cached_property

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from .._inventory.model import Inventory

NAME = "kube_cluster_name"


def names(facts: HostFacts) -> list[str]:
    """What a control plane calls its cluster."""
    stored = facts.stored_config.cluster.get("clusterName")
    return [str(stored)] if stored else list(facts.cluster_names)


def _cluster_cas(facts: HostFacts) -> set[str]:
    if facts.state == NONE or not facts.ca_sha256:
        return set()
    return {facts.ca_sha256, *(facts.authorities.related if facts.authorities else ())}


def _etcd_cas(facts: HostFacts) -> set[str]:
    found = facts.authorities
    return {*found.etcd, *found.related} if found and found.etcd else set()


def _families(cas: Mapping[str, set[str]]) -> list[list[str]]:
    """The hosts, grouped by a common CA. A host that joined later knows only some, so the relation is transitive."""
    merged: list[set[str]] = []
    for own in filter(None, cas.values()):
        merged = [*(one for one in merged if not one & own), own.union(*(one for one in merged if one & own))]
    return sorted([host for host in cas if cas[host] & family] for family in merged)


class Membership:
    def __init__(self, inventory: Inventory, facts: Mapping[str, HostFacts]) -> None:
        self._inventory, self._facts = inventory, facts
        nodes = set(inventory.nodes)
        self._families = _families(
            {host: _cluster_cas(one) for host, one in facts.items() if host in nodes or one.state == COMPLETE}
        )
        #: The hosts with the cluster's CA.
        self.nodes: list[str] = max(filter(nodes.intersection, self._families), key=self._rank, default=[])
        self.control_planes = [host for host in self.nodes if inventory.is_control_plane(host)]

    def _rank(self, hosts: list[str]) -> tuple[bool, int, int, int]:
        servers = [self._facts[host] for host in hosts if self._inventory.is_control_plane(host)]
        has_name = any(self._inventory.text(NAME) in names(one) for one in servers)
        return has_name, sum(one.state == COMPLETE for one in servers), len(servers), len(hosts)

    @cached_property
    def name(self) -> str:
        """The cluster's name according to its control planes, "" if none knows it."""
        found = [name for host in self.control_planes for name in names(self._facts[host])]
        return self._inventory.text(NAME) if self._inventory.text(NAME) in found else next(iter(found), "")

    @property
    def is_disputed(self) -> bool:
        """Whether another cluster has so many of the nodes that it could be the one that is meant."""
        return any(len(hosts) >= max(len(self.nodes), 2) for hosts in self._families if hosts != self.nodes)

    @cached_property
    def mismatches(self) -> dict[str, str]:
        """The hosts with another cluster's CA or name, and what differs."""
        found = {host: "CA" for hosts in self._families if hosts != self.nodes for host in hosts}
        for host, facts in self._facts.items():
            if facts.etcd_member and _etcd_cas(facts) and host not in self._etcd_family:
                found.setdefault(host, "etcd CA")
        # Clusters can be given the same CA.
        for host in self.control_planes:
            if self._facts[host].stored_config.cluster.get("clusterName", self.name) != self.name:
                found[host] = "cluster name"
        return found

    @cached_property
    def _etcd_family(self) -> list[str]:
        servers, members = set(self.control_planes), set(self._inventory.etcd_hosts)
        cas = {host: _etcd_cas(one) for host, one in self._facts.items() if one.etcd_member or host in servers}
        families = [hosts for hosts in _families(cas) if (servers | members).intersection(hosts)]
        return max(families, key=lambda hosts: (len(servers.intersection(hosts)), len(hosts)), default=[])

    @cached_property
    def other_servers(self) -> dict[str, list[str]]:
        """The hosts that work for running API servers of another cluster, with the addresses of those."""
        inventory, facts = self._inventory, self._facts
        decided = {*self.mismatches, *(self.nodes if self.control_planes else ())}
        decided.update(self._etcd_family if set(self.control_planes).intersection(self._etcd_family) else ())
        registered = {node.get("internal_ip") for host in self.control_planes for node in facts[host].cluster_nodes}
        unseen = [] if registered else [host for host in inventory.control_planes if host not in facts]
        # Without its facts, a control plane may be any server that has its name, or no name.
        possible = {name for host in unseen for name in (inventory.node_name(host), "")}
        own = {
            *registered,
            *self._addresses(self.nodes),
            *(inventory.plain_text(one, "ansible_host") for one in unseen),
        }
        # A reinstalled control plane proves nothing, but may still be reported as running.
        listed = self._addresses([host for host in inventory.control_planes if host in facts and host not in decided])
        found = {}
        for host in (host for host in facts if host not in decided):
            servers = facts[host].api_servers or ()
            running = [one.address for one in servers if one.responds and one.address not in listed]
            if running and not any(one.address in own or one.name in possible for one in servers):
                found[host] = running
        return found

    def _addresses(self, hosts: list[str]) -> set[str]:
        return {one.address for host in hosts for one in self._facts[host].addresses or ()}

    @cached_property
    def foreign(self) -> list[str]:
        return sorted({*self.mismatches, *self.other_servers})

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The topologies, as data: their nodes, roles and addresses."""

from collections.abc import Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network
from itertools import cycle

from lab.debian import Debian

CONTROL_PLANE = "kube_control_plane"
WORKER = "kube_node"
_CROWD = 5  # Kubernetes nodes
LOAD_BALANCER = "load_balancer"
ETCD = "etcd"
GROUPS = (LOAD_BALANCER, CONTROL_PLANE, WORKER, ETCD)

GATEWAY_HOST = 1
VIRTUAL_IP_HOST = 10
# The last octet of a node's address is the base for its role plus its number.
_FIRST_HOST = {"lb": 10, "cp": 20, "w": 30, "etcd": 40}


@dataclass(frozen=True)
class Node:
    """One machine: its name and the inventory groups it is in."""

    name: str
    groups: tuple[str, ...]

    @property
    def host_number(self) -> int:
        """Return the last octet of the node's address."""
        kind = self.name.rstrip("0123456789")
        return _FIRST_HOST[kind] + int(self.name[len(kind) :])


@dataclass(frozen=True)
class Topology:
    """A cluster layout."""

    name: str
    about: str
    nodes: tuple[Node, ...]
    sudo_password: bool = False
    virtual_ip: bool = False
    saves_etcd: bool = False
    dual_stack: bool = False

    @property
    def is_crowded(self) -> bool:
        """Return whether its idle nodes would leave two cores little time for a playbook."""
        return sum(not {CONTROL_PLANE, WORKER}.isdisjoint(node.groups) for node in self.nodes) >= _CROWD

    @property
    def has_haproxy_on_control_planes(self) -> bool:
        """Return whether a load balancer is also a control plane, so that haproxy needs a port of its own."""
        return any({LOAD_BALANCER, CONTROL_PLANE} <= set(node.groups) for node in self.nodes)

    def systems(self, releases: Sequence[Debian]) -> dict[str, Debian]:
        """Return each node's operating system. Releases alternate, so that two nodes with the same role differ."""
        return dict(zip((node.name for node in self.nodes), cycle(releases), strict=False))

    def node(self, name: str) -> Node | None:
        """Return the node of that name."""
        return next((node for node in self.nodes if node.name == name), None)


def _nodes(kind: str, count: int, *groups: str) -> tuple[Node, ...]:
    return tuple(Node(f"{kind}{number}", groups) for number in range(1, count + 1))


TOPOLOGIES = {
    topology.name: topology
    for topology in (
        Topology("single", "one schedulable control plane", _nodes("cp", 1, CONTROL_PLANE, WORKER)),
        Topology(
            "small",
            "a control plane and a worker, sudo with a password",
            _nodes("cp", 1, CONTROL_PLANE) + _nodes("w", 1, WORKER),
            sudo_password=True,
        ),
        Topology(
            "workers",
            "a control plane and two workers",
            _nodes("cp", 1, CONTROL_PLANE) + _nodes("w", 2, WORKER),
        ),
        Topology(
            "dual-stack",
            "a control plane and a worker with IPv4 and IPv6, kube-proxy with nftables",
            _nodes("cp", 1, CONTROL_PLANE) + _nodes("w", 1, WORKER),
            dual_stack=True,
        ),
        Topology(
            "pair",
            "a schedulable control plane, and a machine with the load balancer and etcd",
            _nodes("lb", 1, LOAD_BALANCER, ETCD) + _nodes("cp", 1, CONTROL_PLANE, WORKER),
        ),
        Topology(
            "balanced",
            "two load balancers with a virtual IP, a control plane, a worker",
            _nodes("lb", 2, LOAD_BALANCER) + _nodes("cp", 1, CONTROL_PLANE) + _nodes("w", 1, WORKER),
            virtual_ip=True,
        ),
        Topology(
            "edge",
            "a control plane and a worker that share a virtual IP, and a second worker",
            (Node("cp1", (LOAD_BALANCER, CONTROL_PLANE)), Node("w1", (LOAD_BALANCER, WORKER)), Node("w2", (WORKER,))),
            virtual_ip=True,
        ),
        Topology(
            "compact",
            "three hosts that are each control plane, worker and load balancer, with a virtual IP",
            _nodes("cp", 3, LOAD_BALANCER, CONTROL_PLANE, WORKER),
            virtual_ip=True,
        ),
        Topology(
            "ha",
            "two load balancers with a virtual IP, three control planes, two workers",
            _nodes("lb", 2, LOAD_BALANCER) + _nodes("cp", 3, CONTROL_PLANE) + _nodes("w", 2, WORKER),
            virtual_ip=True,
        ),
        Topology(
            "life",
            "two load balancers with a virtual IP, machines for five control planes, two workers",
            _nodes("lb", 2, LOAD_BALANCER) + _nodes("cp", 5, CONTROL_PLANE) + _nodes("w", 2, WORKER),
            virtual_ip=True,
        ),
        Topology(
            "local-lb",
            "three control planes with scheduled snapshots and a worker, a load balancer on every node",
            _nodes("cp", 3, CONTROL_PLANE) + _nodes("w", 1, WORKER),
            saves_etcd=True,
        ),
        Topology(
            "nine-workers",
            "a control plane and nine workers",
            _nodes("cp", 1, CONTROL_PLANE) + _nodes("w", 9, WORKER),
        ),
        Topology(
            "five-nodes",
            "three control planes and two workers, a load balancer on every node",
            _nodes("cp", 3, CONTROL_PLANE) + _nodes("w", 2, WORKER),
        ),
        Topology(
            "external-etcd",
            "one load balancer, two control planes, three etcd members with scheduled snapshots, a worker",
            _nodes("lb", 1, LOAD_BALANCER)
            + _nodes("cp", 2, CONTROL_PLANE)
            + _nodes("etcd", 3, ETCD)
            + _nodes("w", 1, WORKER),
            saves_etcd=True,
        ),
        Topology(
            "five-etcd",
            "the same with five etcd members",
            _nodes("lb", 1, LOAD_BALANCER)
            + _nodes("cp", 2, CONTROL_PLANE)
            + _nodes("etcd", 5, ETCD)
            + _nodes("w", 1, WORKER),
            saves_etcd=True,
        ),
    )
}


def ipv6_network(network: IPv4Network) -> IPv6Network:
    """Return the IPv6 /64 that corresponds to a cluster's IPv4 network."""
    return IPv6Network(f"fd10:77:{network.network_address.packed[2]:x}::/64")


def address(network: IPv4Network | IPv6Network, host_number: int) -> str:
    """Return the address with this host number in a cluster's network."""
    return str(network.network_address + host_number)

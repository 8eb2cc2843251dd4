# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/addresses.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    interface,
    moved,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, vip6, with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, behind_a_vip, deployed, world


def one_control_plane() -> World:
    """A running cluster whose endpoint is the address of its only control plane."""
    return deployed(world(1, 1))


def no_api(made: World) -> None:
    """No API server responds."""
    for facts in made.facts.values():
        if facts["cluster"]:
            facts["cluster"] = {"api_ready": False, "nodes": [], "etcd": {"members": []}}


def link_mtu(size: int, *hosts: str) -> Change:
    """Set the MTU of all interfaces of these hosts, or of all hosts."""
    return lambda made: [one.update(mtu=size) for host in hosts or made.facts for one in made.facts[host]["addresses"]]


WRONG = [
    Case(
        "W0125",
        lambda w: w.group("kube_control_plane", "cp1").group("kube_node", "cp2", "cp3", "w1", "w2"),
        "cp1",
        "set kube_api_endpoint to a DNS name and port",
        fix=value("kube_api_endpoint", "api.example.com:6443"),
    ),
    Case(
        "E0207",
        value("kube_node_ip", "10.0.0.99", "cp1"),
        "cp1 kube_node_ip",
        "is not assigned to any interface (the host has 10.0.0.11)",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0207",
        both(value("ansible_host", "192.0.2.7", "cp1"), interface("cp1", "eth1", "192.168.7.1", 24)),
        "cp1 ansible_host",
        "set kube_node_ip",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E1035",
        moved("w1", "10.0.0.77"),
        "w1 address",
        "10.0.0.21 was the node IP at join time, but is no longer assigned (the host has 10.0.0.77). Fix:"
        " assign the address to the host again, if necessary as a secondary address, or remove the node"
        " (remove_node.yml) and add it again.",
        deployed,
        fix=moved("w1", "10.0.0.21"),
    ),
    Case(
        "E1035",
        both(moved("w1", "10.0.0.77"), value("kube_node_ip", "10.0.0.21", "w1")),
        "w1 address",
        "has 10.0.0.77",
        deployed,
        fix=moved("w1", "10.0.0.21"),
    ),
    Case(
        "E1035",
        both(moved("cp1", "10.0.0.77"), no_api),
        "cp1 address",
        "assign the address to the host again, if necessary as a secondary address.",
        one_control_plane,
        fix=both(moved("cp1", "10.0.0.11"), repaired),
    ),
    Case(
        "E1035",
        both(*(moved(f"cp{number}", f"10.0.7.{number}") for number in (1, 2, 3)), no_api),
        "cp3 address",
        "10.0.0.13 was the node IP at join time, but is no longer assigned (the host has 10.0.7.3). Fix:"
        " assign the address to the host again, if necessary as a secondary address.",
        deployed,
        fix=both(*(moved(f"cp{number}", f"10.0.0.1{number}") for number in (1, 2, 3)), repaired),
    ),
    Case(
        "W1036",
        both(interface("w1", "eth1", "192.168.7.1", 24), value("kube_node_ip", "192.168.7.1", "w1")),
        "w1 address",
        "192.168.7.1 differs from 10.0.0.21, the address that the node joined with",
        deployed,
    ),
    Case(
        "E0210",
        both(value("ansible_host", "w1.example.com", "w1"), interface("w1", "eth1", "192.168.7.1", 24)),
        "w1 node address",
        "the host has 10.0.0.21, 192.168.7.1",
        fix=value("kube_node_ip", "10.0.0.21", "w1"),
    ),
    Case(
        "E0313",
        value("kube_pod_subnet", "10.244.0.0/16,fd00:10:244::/56"),
        "cp1",
        "has no IPv6 address, but kube_pod_subnet has an IPv6 CIDR",
        fix=value("kube_pod_subnet", "10.244.0.0/16"),
    ),
    Case(
        "E0316",
        interface("w1", "docker0", "10.244.0.1", 16),
        "w1",
        "interface docker0 10.244.0.1/16 is inside kube_pod_subnet",
    ),
    Case("E0316", interface("w1", "cni0", "10.244.7.1", 24), "w1", "ip link delete cni0"),
    Case(
        "E0316",
        both(value("kube_network_plugin", "none"), interface("w1", "flannel.1", "10.244.7.0", 32)),
        "w1",
        "interface flannel.1",
    ),
    Case(
        "E0405",
        fact("w2", "resolved", {"api.example.com": []}),
        "w2",
        "cannot resolve api.example.com",
        with_endpoint,
        fix=repaired,
    ),
    Case(
        "E0406",
        fact("w2", "resolved", {"api.example.com": ["10.0.0.7"]}),
        "kube_api_endpoint",
        "10.0.0.100 on cp1 but to 10.0.0.7 on w2",
        with_endpoint,
        fix=repaired,
    ),
    Case(
        "W0477",
        fact("w2", "theirs", {"cloud_init_names": ["w2", "api.example.com"]}),
        "w2 /etc/hosts",
        "api.example.com",
        with_endpoint,
        fix=repaired,
    ),
    Case(
        "E0409",
        value("kube_api_vip", "10.9.0.5"),
        "lb1 kube_api_vip",
        "10.9.0.5 is not in any subnet of interface eth0 (10.0.0.5/24)",
        behind_a_vip,
    ),
    Case(
        "E0416", value("kube_api_vip_interface", "eth9", "lb1"), "lb1 kube_api_vip_interface", "has eth0", behind_a_vip
    ),
    Case(
        "E0834",
        value("kube_flannel_interface", "eth1"),
        "kube_flannel_interface",
        "eth1 does not exist on cp1 or has no IP address (available: eth0",
    ),
    Case(
        "E0847",
        both(
            *(interface(host, "enp0s3", "10.0.2.15", 24) for host in ("cp1", "cp2", "cp3", "w1", "w2")),
            value("kube_flannel_interface", "enp0s3"),
        ),
        "kube_flannel_interface",
        "enp0s3 has the same address 10.0.2.15 on cp1 and cp2, so their pods would not reach each other",
    ),
    Case(
        "E0805",
        value("kube_network_mtu", 1500),
        "kube_network_mtu",
        "1450 for VXLAN, because eth0 on w1",
    ),
    Case(
        "E0805",
        both(link_mtu(1420, "w1"), value("kube_network_mtu", 1500)),
        "kube_network_mtu",
        "because eth0 on cp1 has an MTU of 1500. Fix: set it to 1370.",
    ),
    *(
        Case(
            "E0805",
            both(link_mtu(1280), value("kube_network_mtu", size)),
            "cp1",
            "to at least 1350",
            dual_stack,
            fix=link_mtu(1350),
        )
        for size in (0, 1280)
    ),
    Case(
        "E0805",
        both(
            *(interface(host, "eth1", f"192.0.2.{index}", 24) for index, host in enumerate(world().facts, 1)),
            lambda made: made.facts["w1"]["addresses"][1].update(mtu=1400),
            value("kube_flannel_interface", "eth1"),
            value("kube_network_mtu", 1450),
        ),
        "kube_network_mtu",
        "1350 for VXLAN, because eth1 on w1",
    ),
    Case("W0891", both(link_mtu(1420, "w1"), link_mtu(9000, "w2")), "kube_network_mtu", "set it to 1370"),
    Case("W0891", link_mtu(1420, "w1"), "kube_network_mtu", "set it to 1350", dual_stack),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a VIP outside, allowed": lambda: (
        behind_a_vip().set("kube_api_vip", "10.9.0.5").set("kube_allow_vip_outside_subnet", True)
    ),
    "IPv6 virtual address": vip6,
    "hosts by name only": lambda: changed(
        world, lambda made: made.unset("ansible_host"), fact("w1", "resolved", {"w1": ["10.0.0.21"]})
    ),
    "several addresses, told by the name": lambda: changed(
        world,
        lambda made: made.unset("ansible_host", "w1"),
        interface("w1", "eth1", "192.168.9.9", 24),
        fact("w1", "resolved", {"w1": ["192.168.9.9"]}),
    ),
    "jumbo frames on all nodes": lambda: changed(world, link_mtu(9000)),
    "different MTUs, and one for pods": lambda: changed(world, link_mtu(9000, "w1"), value("kube_network_mtu", 1450)),
    "cloud-init manages other names": lambda: changed(
        with_endpoint, fact("w2", "theirs", {"cloud_init_names": ["w2"]})
    ),
    "largest MTU": lambda: world().set("kube_network_mtu", 1450),
    "flannel on an interface that all nodes have": lambda: world().set("kube_flannel_interface", "eth0"),
    "the virtual address on its holder": lambda: changed(behind_a_vip, interface("lb1", "eth0", "10.0.0.100", 32)),
    "flannel's interfaces, left by a plain kubeadm reset": lambda: changed(
        dual_stack,
        interface("w1", "flannel.1", "10.244.3.0", 32),
        interface("w1", "flannel-v6.1", "fd00:10:244:3::", 128),
    ),
    "docker beside the ranges": lambda: changed(world, interface("w1", "docker0", "172.17.0.1", 16)),
}

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the inventory says of a host, of the cluster, and of their addresses."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import (
    Inventory,
    in_subnet,
    parse_address,
    parse_networks,
)

GROUPS = {
    "kube_control_plane": ["cp1", "cp2"],
    "kube_node": ["cp1", "w1"],
    "load_balancer": ["w1", "lb1"],
    "etcd": ["lb1", "e1"],
    "databases": ["db1"],
}


def test_every_host_counts_once_in_the_order_of_the_groups() -> None:
    inventory = Inventory(GROUPS, {})
    assert (inventory.nodes, inventory.workers) == (("cp1", "cp2", "w1"), ("w1",))
    assert inventory.hosts == ("cp1", "cp2", "w1", "lb1", "e1")
    assert [inventory.takes_pods(host) for host in inventory.nodes] == [True, False, True]


def test_the_first_host_with_a_value_sets_it_for_the_cluster() -> None:
    values = {"cp2": {"kube_api_port": 7443}, "w1": {"kube_api_port": 8443}, "db1": {"kube_dns_domain": "db"}}
    inventory = Inventory(GROUPS, values, {"cp2": {"kube_api_port": "cp2.yml"}})
    assert (inventory.number("kube_api_port"), inventory.origin("kube_api_port")) == (7443, "cp2.yml")
    assert [inventory.host_value(host, "kube_api_port") for host in ("cp1", "w1")] == [6443, 8443]
    assert (inventory.text("kube_dns_domain"), inventory.origin("kube_dns_domain")) == ("cluster.local", "")


@pytest.mark.parametrize(
    ("host", "node_ip", "ansible_host", "addresses"),
    [
        ("w1", "10.0.0.1, fd00::1", "10.0.0.2", ["10.0.0.1", "fd00::1"]),
        ("w1", "", "10.0.0.2", ["10.0.0.2"]),
        ("w1", "", "w1.example.com", []),
        ("10.0.0.3", "", "w1.example.com", []),
        ("10.0.0.3", "", None, ["10.0.0.3"]),
        ("w1", "", None, []),
    ],
)
def test_a_node_address_is_explicit_or_the_connection_address(
    host: str, node_ip: str, ansible_host: str | None, addresses: list[str]
) -> None:
    plain = {host: {"ansible_host": ansible_host}}
    assert Inventory({}, {host: {"kube_node_ip": node_ip}}, plain=plain).declared_addresses(host) == addresses


@pytest.mark.parametrize(
    ("address", "neighbour", "prefix", "inside"),
    [
        ("10.0.0.255", "10.0.0.1", 24, True),
        ("10.0.1.0", "10.0.0.1", 24, False),
        ("10.0.0.1", "10.0.0.1", 32, True),
        ("fd00::ffff", "fd00::1", 112, True),
        ("fd00::1:0", "fd00::1", 112, False),
        ("0.0.0.1", "::1", 32, False),
        ("name", "10.0.0.1", 0, False),
    ],
)
def test_neighbours_are_in_one_subnet(address: str, neighbour: str, prefix: int, inside: bool) -> None:
    assert in_subnet(address, neighbour, prefix) is inside


def test_an_invalid_address_or_cidr_is_none() -> None:
    assert [parse_address(text) for text in ("fe80::1%eth0", "10.0.0.01", "10.0.0.1/24", "")] == [None] * 4
    assert [str(network) for network in parse_networks("10.1.2.3/16, x, 10.2.0.0, fd00::/56")] == [
        "10.1.0.0/16",
        "fd00::/56",
    ]

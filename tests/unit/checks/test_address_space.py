# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A proposed CIDR is large enough, and overlaps neither the other CIDR, the hosts nor reserved networks."""

from __future__ import annotations

import ipaddress

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import address_space
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, ipv6
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world


@pytest.mark.parametrize(
    ("name", "part", "meant", "proposed"),
    [
        (address_space.POD, "10.20.0.0/16", "", "10.20.0.0/16"),
        (address_space.POD, "10.96.0.0/16", "", "10.244.0.0/16"),
        (address_space.SERVICE, "10.0.0.0/16", "", "10.96.0.0/12"),
        (address_space.SERVICE, "10.0.0.0/16", "10.32.0.0/16", "10.32.0.0/16"),
        (address_space.SERVICE, "fe80::/112", "", "fd00:10:96::/112"),
    ],
)
def test_a_valid_cidr_is_kept_and_an_invalid_one_is_replaced(name: str, part: str, meant: str, proposed: str) -> None:
    made = world().set(name, part)
    assert address_space.suggest_value(made.inventory, name, part, meant) == proposed


def test_a_cidr_without_a_family_gets_that_of_the_other() -> None:
    made = ipv6().set(address_space.SERVICE, "services")
    assert address_space.suggest_value(made.inventory, address_space.SERVICE, "services") == "fd00:10:96::/112"


def test_only_the_invalid_one_of_two_cidrs_is_replaced() -> None:
    made = dual_stack().set(address_space.SERVICE, "10.0.0.0/16,fd00:10:96::/112")
    assert (
        address_space.suggest_value(made.inventory, address_space.SERVICE, "10.0.0.0/16")
        == "10.96.0.0/12,fd00:10:96::/112"
    )


def test_nothing_is_proposed_where_nothing_is_free() -> None:
    assert address_space.suggest_value(world().set("kube_node_cidr_mask", 8).inventory, address_space.POD) == ""


@pytest.mark.parametrize(
    ("network", "nodes", "pods", "mask"),
    [
        ("10.244.0.0/16", 5, None, 24),
        ("10.244.0.0/16", 5, 300, 23),
        ("10.244.0.0/22", 5, None, 25),
        ("10.244.0.0/24", 2, None, 25),
        ("10.244.0.0/24", 3, None, 0),
        ("fd00::/56", 5, None, 64),
    ],
)
def test_node_subnets_are_large_enough_for_their_pods(network: str, nodes: int, pods: int | None, mask: int) -> None:
    made = world(1, nodes - 1).set("kube_kubelet_config", {"maxPods": pods} if pods else {})
    assert address_space.node_mask(made.inventory, ipaddress.ip_network(network)) == mask


def test_addresses_of_registries_and_repositories_are_found_anywhere() -> None:
    made = world().set("kube_image_repository", "10.1.1.1:5000/k8s").set("kube_package_key_url", "http://[fd00::9]/key")
    made.set("kube_registry_mirrors", {"ghcr.io": ["http://10.1.1.2", "https://m.example.com/v1.2.3.4"]}, "w1")
    found = {(name, str(address)) for name, _host, address in address_space.sources(made.inventory)}
    assert found == {
        ("kube_image_repository", "10.1.1.1"),
        ("kube_package_key_url", "fd00::9"),
        ("kube_registry_mirrors", "10.1.1.2"),
    }

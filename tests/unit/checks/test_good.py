# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Valid inventories are accepted: the complete sites here, and each check's borderline cases."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import BY_FILE
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import (
    dual_stack,
    external_etcd,
    ipv6,
    lab,
    one_node,
    partly_built,
    upgrading,
    with_endpoint,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, deployed, world

SITES: dict[str, Callable[[], World]] = {
    "one node": lambda: one_node().set("kube_api_endpoint", "10.0.0.11:6443"),
    "three control planes with a local load balancer": world,
    "five control planes": lambda: world(5, 2),
    "one load balancer": lambda: world(load_balancers=1),
    "two load balancers with an address": behind_a_vip,
    "three load balancers with an address": lambda: world(load_balancers=3).set("kube_api_vip", "10.0.0.100"),
    "one load balancer with an address": lambda: world(load_balancers=1).set("kube_api_vip", "10.0.0.100"),
    "control planes that take pods": lambda: world().group("kube_node", "cp1", "cp2", "cp3", "w1", "w2"),
    "an endpoint by name": with_endpoint,
    "dual stack": dual_stack,
    "IPv6 only": ipv6,
    "external etcd of three": external_etcd,
    "a lab on cgroup v1": lab,
    "a finished cluster": deployed,
    "a finished cluster of one node": lambda: deployed(one_node()),
    "a finished cluster with local load balancers": lambda: deployed(world()),
    "a finished cluster with external etcd": lambda: deployed(external_etcd()),
    "a finished cluster of two families": lambda: deployed(dual_stack()),
    "a finished cluster on cgroup v1": lambda: deployed(lab()),
    "a cluster being built": partly_built,
    "an upgrade of a minor": upgrading,
}
GOOD = SITES | {name: right for module in BY_FILE.values() for name, right in module.RIGHT.items()}


@pytest.mark.parametrize("name", GOOD)
def test_a_valid_inventory_is_accepted(name: str) -> None:
    assert GOOD[name]().check().lines == []


@pytest.mark.parametrize("small", [one_node, lambda: world(1, 1), lambda: world(1, 2)])
def test_one_control_plane_is_accepted_with_advice_before_the_first_build(small: Callable[[], World]) -> None:
    report = small().check()
    assert [line.split()[0] for line in report.lines] == ["W0125"]
    assert deployed(small()).check().lines == []


def test_there_are_enough_cases() -> None:
    assert len(GOOD) >= 40

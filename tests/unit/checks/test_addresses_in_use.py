# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The virtual IP and MetalLB's pool must be unused, and the cluster's own use of them is no conflict."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import BUILD, MAINTAIN, RESTORE
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.virtual_ip import ANSWERED, VIP
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, fact, interface
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    Change,
    World,
    behind_a_vip,
    clusters,
    deployed,
)


def conflicts(made: World) -> list[str]:
    """The labels of the findings about addresses in use, as cluster.yml prints them."""
    lines = report.check_inventory(made.raw, made.today, BUILD if made.context.existing() else scope.FIRST_BUILD).lines
    lines += report.check_hosts(made.context).lines
    return sorted({line[:5] for line in lines if line[1:5] in ("0408", "0465", "0476")})


def with_pool(made: World, pool: str = "10.0.0.200-10.0.0.220") -> World:
    return made.set("kube_addons", ["load-balancer"]).set("kube_load_balancer_addresses", [pool])


def test_another_inventory_host_has_the_vip() -> None:
    assert conflicts(behind_a_vip().add("nas1", VIP)) == ["E0408"]
    assert conflicts(deployed().add("api", VIP)) == ["W0408"]


def test_a_worker_has_the_vip_of_a_running_cluster() -> None:
    assert conflicts(changed(deployed, interface("w1", "eth0", VIP, 24))) == ["W0408"]


def test_a_running_cluster_does_not_move_to_an_address_in_use() -> None:
    made = deployed().set("kube_api_vip", "10.0.0.101")
    assert conflicts(made) == []
    ANSWERED(made)
    assert conflicts(made) == ["E0476"]
    interface("w1", "eth0", "10.0.0.101", 24)(made)
    assert conflicts(made) == ["E0408"]


def test_an_unreachable_load_balancer_may_hold_the_vip() -> None:
    made = changed(behind_a_vip, ANSWERED)
    del made.facts["lb2"]
    made.unreachable.add("lb2")
    assert conflicts(made) == []


@pytest.mark.parametrize("endpoint", ["", "api.example.com:6443"])
def test_the_holder_of_an_adopted_clusters_endpoint_is_no_stranger(endpoint: str) -> None:
    made = deployed(behind_a_vip().set("kube_api_endpoint", endpoint))
    for facts in made.facts.values():
        facts.update(load_balancer={}, resolved={"api.example.com": [VIP]})
    ANSWERED(made)
    assert conflicts(made) == []
    interface("cp1", "eth0", VIP, 32)(made)  # kube-vip
    assert conflicts(made) == []


@pytest.mark.parametrize(("purpose", "expected"), [(RESTORE, ["E0476"]), (MAINTAIN, [])])
def test_only_playbooks_that_start_keepalived_are_stopped(purpose: str, expected: list[str]) -> None:
    made = changed(behind_a_vip, ANSWERED)
    made.purpose = purpose
    assert conflicts(made) == expected


@pytest.mark.parametrize(
    "change",
    [
        lambda made: made.add("nas1", "10.0.0.210"),
        interface("w1", "eth1", "10.0.0.210", 24),
        fact("w1", "resolvers", ["10.0.0.210"]),
        lambda made: with_pool(made, "10.0.0.224/27"),
    ],
    ids=["inventory host", "second address", "name server", "broadcast address"],
)
def test_the_pool_contains_an_address_in_use(change: Change) -> None:
    assert conflicts(with_pool(behind_a_vip())) == []
    assert conflicts(changed(lambda: with_pool(behind_a_vip()), change)) == ["E0465"]
    assert conflicts(changed(lambda: with_pool(deployed()), change)) == ["W0465"]


def test_services_of_a_running_cluster_use_the_pool() -> None:
    made = with_pool(deployed())
    interface("w1", "kube-ipvs0", "10.0.0.200", 32)(made)
    made.facts["w1"]["resolvers"] = ["10.0.0.201"]
    for cluster in clusters(made):
        cluster["addons"] = ["load-balancer"]
    assert conflicts(made) == []

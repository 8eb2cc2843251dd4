"""Which packages each host gets, and which containerd."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, deployed, world


def test_hosts_with_a_load_balancer_get_its_packages() -> None:
    hosts = behind_a_vip().plan()["hosts"]
    assert hosts["lb1"]["packages"] == [{"name": "haproxy"}, {"name": "keepalived"}]
    assert hosts["cp1"]["packages"] == []
    assert world().plan()["hosts"]["w1"]["packages"] == [{"name": "haproxy"}]


def test_nodes_get_the_tools_that_remove_kube_proxy_tables() -> None:
    hosts = behind_a_vip().set("kube_proxy_mode", "nftables").plan()["hosts"]
    assert hosts["cp1"]["packages"] == hosts["w1"]["packages"] == [{"name": "nftables"}]
    assert {"name": "nftables"} not in hosts["lb1"]["packages"]


def install(made: World, version: str, *hosts: str, status: str = "ii") -> World:
    """Install this containerd.io on the hosts, or on all nodes."""
    for host in hosts or made.inventory.nodes:
        made.facts[host]["packages"]["containerd.io"] = {"version": f"{version}-1~debian.12~bookworm", "status": status}
        made.facts[host]["versions"]["containerd"] = "" if status == "rc" else version
    return made


def containerd_versions(made: World) -> dict[str, str]:
    return {host: made.plan()["hosts"][host]["containerd_version"] for host in made.inventory.nodes}


@pytest.mark.parametrize(
    ("installed", "status", "planned"),
    [
        ("2.3.6", "ii", "2.3.*"),
        ("2.2.0", "ii", "2.2.*"),
        ("2.5.1", "ii", "2.5.*"),
        ("2.3.6", "iF", "2.3.*"),  # an interrupted installation is finished
        ("2.3.6", "rc", ""),  # removed
        ("2.1.9", "ii", ""),  # too old for this Kubernetes
    ],
)
@pytest.mark.parametrize("make", [world, deployed])
def test_a_supported_containerd_is_kept(make: Callable[[], World], installed: str, status: str, planned: str) -> None:
    assert set(containerd_versions(install(make(), installed, status=status)).values()) == {planned}


def test_a_node_keeps_its_containerd_if_its_packages_could_not_be_listed() -> None:
    made = install(deployed(), "2.3.6")
    for facts in made.facts.values():
        facts["packages"] = None
    assert set(containerd_versions(made).values()) == {"2.3.*"}


def test_containerd_1_is_replaced_even_where_kubernetes_supports_it() -> None:
    made = install(world().set("kube_version", "1.35.4"), "1.7.28")
    assert containerd_versions(made)["w1"] == ""


def test_the_version_in_the_inventory_wins_even_if_it_is_the_default() -> None:
    found = containerd_versions(install(deployed(), "2.3.6").set("kube_containerd_version", "2.4.*", "w1"))
    assert (found["w1"], found["w2"]) == ("", "2.3.*")


@pytest.mark.parametrize(("installed", "planned"), [("2.3.6", "2.3.*"), ("2.2.0", "")])
def test_a_new_node_gets_the_line_of_the_cluster_until_its_end_of_life(installed: str, planned: str) -> None:
    made = install(deployed(), installed).group("kube_node", "w1", "w2", "w3")
    assert containerd_versions(made)["w3"] == planned


@pytest.mark.parametrize(
    ("installed", "planned"), [("1.6.20", "2.4.*"), ("2.2.10", "2.4.*"), ("2.3.8", "2.4.*"), ("2.5.1", "2.5.*")]
)
def test_a_hand_over_ends_at_the_default_line_or_a_later_one(installed: str, planned: str) -> None:
    made = deployed().set("kube_adopt_containerd", True)
    made.facts["w1"]["packages"] = {"containerd": {"version": installed, "status": "ii"}}
    made.facts["w1"]["versions"]["containerd"] = installed
    assert containerd_versions(made)["w1"] == planned


def test_a_new_cluster_does_not_follow_what_one_host_happens_to_have() -> None:
    assert containerd_versions(install(world(), "2.3.6", "cp1"))["w1"] == ""


def test_only_hosts_that_are_not_nodes_yet_may_be_downgraded() -> None:
    hosts = deployed().group("kube_node", "w1", "w2", "w3").plan()["hosts"]
    assert [host for host in ("cp1", "w1", "w3") if hosts[host]["allow_downgrade"]] == ["w3"]


@pytest.mark.parametrize(
    ("state", "installed", "pattern", "disabled"),
    [
        ("", "2.3.6", "", False),
        ("restricted", "", "", True),  # apt may choose 2.4.2
        ("restricted", "", "2.4.3*", False),
        ("restricted", "", "*", True),
        ("restricted", "2.3.7", "", True),
        ("restricted", "2.3.8", "", False),
        ("restricted", "2.4.2", "", True),
        ("restricted", "2.4.3", "2.4.*", False),
        ("restricted", "2.5.0", "", False),
        ("restricted", "2.3.8", "2.4.*", True),
        ("restricted", "2.3.6", "2.4.3*", True),  # the old profile stays loaded
        ("disabled", "2.4.3", "", True),  # the second run changes nothing
    ],
)
def test_apparmor_restriction_is_disabled_unless_containerd_is_known_to_work_with_it(
    state: str, installed: str, pattern: str, disabled: bool
) -> None:
    made = install(world(), installed) if installed else world()
    made.facts["w1"]["apparmor"] = state
    if pattern:
        made.set("kube_containerd_version", pattern)
    expected = {"kernel.apparmor_restrict_unprivileged_unconfined": 0} if disabled else {}
    assert made.plan()["hosts"]["w1"]["sysctls"] == expected


def test_nodes_get_the_tools_that_remove_ipvs_state() -> None:
    hosts = behind_a_vip().set("kube_proxy_mode", "ipvs").plan()["hosts"]
    assert hosts["w1"]["packages"] == [{"name": "ipvsadm"}, {"name": "ipset"}]
    assert hosts["lb1"]["packages"] == [{"name": "haproxy"}, {"name": "keepalived"}]


def test_nodes_get_the_tools_that_remove_calicos_state() -> None:
    hosts = behind_a_vip().set("kube_network_plugin", "calico").plan()["hosts"]
    assert hosts["w1"]["packages"] == [{"name": "nftables"}, {"name": "ipset"}]
    assert {"name": "ipset"} not in hosts["lb1"]["packages"]

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The tunnel port is closed to outsiders, and never to a node."""

from __future__ import annotations

from ipaddress import ip_address, ip_network

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import tunnel_filter
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import both, interface, joins, moved, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed, node, world
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_firewall import selected

NODES = {"cp1": "11.0.0.11", "cp2": "11.0.0.12", "cp3": "11.0.0.13", "w1": "11.0.0.21", "w2": "11.0.0.22"}
W1, OUTSIDER, PRUNE = NODES["w1"], "12.0.0.1", "quorum_firewall_prune"


def unfiltered(made: World) -> World:
    for facts in made.facts.values():
        facts["tunnel_filter"] = {"fingerprint": "", "has_sources": False}
    return made


def public() -> World:
    """New hosts whose node IPs are public."""
    made = world()
    both(*(moved(*one) for one in NODES.items()))(made)
    return unfiltered(made)


def with_second_interface() -> World:
    """New hosts whose node IPs are private."""
    made = world()
    both(*(interface(host, "eth1", address, 24) for host, address in NODES.items()))(made)
    return unfiltered(made)


def planned(made: World, host: str) -> tuple[int, list[str], list[str]]:
    plan = made.plan()
    tunnel = plan["hosts"][host]["firewall"]["tunnel"]
    sources = [one for name in tunnel["clients"] for one in plan["firewall_sources"][name]]
    return tunnel["port"], sources, tunnel["destinations"]


def filtered(new: World | None = None) -> World:
    """The cluster after its installation."""
    made = new or public()
    for host, desired in {host: planned(made, host) for host in NODES}.items():
        fingerprint = tunnel_filter.fingerprint(tunnel_filter.rules(*desired))
        made.facts[host]["tunnel_filter"] = {"fingerprint": fingerprint, "has_sources": bool(desired[1])}
    return running(made)


def running(made: World) -> World:
    for one in clusters(deployed(made)):
        one["flannel"] = {"arguments": ["--iface=$(NODE_IP)"], "backend": "vxlan", "policies": True}
    return made


def passes(made: World, source: str, destination: str = W1) -> bool:
    """Whether w1 accepts this packet."""
    _port, sources, destinations = planned(made, "w1")
    pairs = [*((source, one) for one in sources), *((destination, one) for one in destinations)]
    return any(ip_address(address) in ip_network(cidr) for address, cidr in pairs)


def in_clusters(**facts: object) -> Change:
    return lambda made: [one.update(facts) for one in clusters(made)]


def joined_manually(made: World) -> None:
    for one in clusters(made):
        one["nodes"] = [*one["nodes"], {**node("w9", "1.37.1"), "internal_ip": "11.0.0.99"}]


@pytest.mark.parametrize(("plugin", "port"), [("flannel", 8472), ("calico", 4789), ("cilium", 8472)])
def test_only_nodes_reach_a_public_tunnel(plugin: str, port: int) -> None:
    made = public().set("kube_network_plugin", plugin)
    interface("w2", "eth1", "11.0.1.22", 24)(made)
    assert (selected(made), planned(made, "w1")[0]) == (set(NODES), port)
    assert all(passes(made, source) for source in (*NODES.values(), "11.0.1.22"))
    assert not any(passes(made, source) for source in (OUTSIDER, "10.0.0.1"))


def test_a_private_tunnel_needs_no_list() -> None:
    made = with_second_interface()
    assert (passes(made, "10.0.0.99", "10.0.0.21"), passes(made, OUTSIDER)) == (True, False)
    joins("w3")(made := filtered(made))
    assert selected(made) == set()
    made.delegates = frozenset(made.inventory.control_planes)
    del made.facts["w2"]
    assert [one.code for one in made.check().findings] == ["W1011"]


def test_ipv6_senders_are_prefixes() -> None:
    made = unfiltered(world()).set("kube_pod_subnet", "10.244.0.0/16,fd10::/56")
    both(*(interface(host, "eth0", f"2a00:{index + 1}::1", 64) for index, host in enumerate(NODES)))(made)
    assert (passes(made, "2a00:5::abcd", "2a00:4::1"), passes(made, "2a00:9::1", "2a00:4::1")) == (True, False)


def test_private_nodes_adopted_clusters_and_second_runs_cost_no_task() -> None:
    for made in (unfiltered(world()), running(public()).set("kube_network_plugin", "none"), filtered()):
        assert selected(made) == selected(made, PRUNE) == set()


@pytest.mark.parametrize(
    "change",
    [
        joins("w3"),  # behind NAT
        joined_manually,
        lambda made: made.facts.pop("w2"),
        value("kube_cloud_provider", "external"),
        both(value("kube_network_plugin", "cilium"), value("kube_cilium_values", {"cluster": {"id": 1}})),
    ],
)
def test_with_unknown_senders_only_other_addresses_are_closed(change: Change) -> None:
    made = running(public())
    both(interface("w1", "eth1", "11.0.1.21", 24), change)(made)
    assert (passes(made, OUTSIDER), passes(made, OUTSIDER, "11.0.1.21")) == (True, False)


@pytest.mark.parametrize(
    "change",
    [
        value("kube_flannel_interface", "eth1"),
        in_clusters(flannel={"arguments": [], "backend": "vxlan"}),
        in_clusters(nodes=[{**node(host, "1.37.1"), "flannel_ip": address} for host, address in NODES.items()]),
        both(value("kube_network_plugin", "calico"), in_clusters(network={"calico": "kube-system"})),
        both(value("kube_network_plugin", "calico"), value("kube_calico_ip_autodetection", "interface=eth1")),
    ],
)
def test_the_tunnel_may_use_another_address_than_the_node_ip(change: Change) -> None:
    made = running(with_second_interface())
    assert not passes(made, NODES["w2"])
    change(made)
    assert (passes(made, NODES["w2"]), passes(made, OUTSIDER)) == (True, False)


def test_a_new_node_is_allowed_first_and_a_skipped_one_is_not_pruned() -> None:
    made = filtered()
    joins("w3", "11.0.0.31")(made)
    assert selected(made) == selected(made, PRUNE) == set(NODES)
    del made.facts["w2"]
    assert (passes(made, "11.0.0.31"), passes(made, OUTSIDER), selected(made, PRUNE)) == (True, False, set())


def test_a_running_node_gets_no_filter_from_an_upgrade_or_without_the_api() -> None:
    made = running(public())
    assert selected(made) == set(NODES)
    upgrade = cluster.make(made.context.inventory, made.context.facts, builds=False)
    assert "quorum_firewall" not in upgrade["hosts"]["w1"]["groups"]
    in_clusters(nodes=[])(made)
    assert selected(made) == set()


@pytest.mark.parametrize("variable", ["kube_firewall", "kube_network_plugin"])
def test_none_removes_the_filter(variable: str) -> None:
    made = filtered().set(variable, "none")
    assert (selected(made), planned(made, "w1")[0]) == (set(NODES), 0)


def test_the_plan_lists_the_senders_only_if_a_filter_needs_them() -> None:
    assert [bool(made().plan()["firewall_sources"]) for made in (public, with_second_interface, world)] == [
        True,
        False,
        False,
    ]

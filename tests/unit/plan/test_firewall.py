# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Each host's rules follow the port table, and only hosts that differ are selected."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._network.firewall_rules import fingerprint, rules
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import interface, joins
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed, node, world
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_load_balancer import SECOND, on_a_second_interface

ANYWHERE = {"0.0.0.0/0", "::/0"}


def with_ufw(made: World) -> World:
    for facts in made.facts.values():
        facts["firewall"] = {"active": ["ufw"], "fingerprint": "", "managed": False, "obsolete": False}
    return made.set("kube_firewall", "open")


def opened() -> World:
    made = with_ufw(deployed())
    plan = made.plan()
    for host, facts in made.facts.items():
        request = {**plan["hosts"][host]["firewall"], "sources": plan["firewall_sources"]}
        facts["firewall"].update(fingerprint=fingerprint(request), managed=True)
    return made


def allowed(made: World, host: str) -> dict[int, set[str]]:
    """The sources for each port, by host name if they have one."""
    plan, names = made.plan(), {made.address(name): name for name in made.facts}
    found: dict[int, set[str]] = {}
    for rule in rules({**plan["hosts"][host]["firewall"], "sources": plan["firewall_sources"]}):
        found.setdefault(rule.port, set()).add(names.get(rule.source, rule.source))
    return found


def selected(made: World, group: str = "quorum_firewall") -> set[str]:
    return {host for host, one in made.plan()["hosts"].items() if group in one["groups"]}


def test_ports_are_open_only_for_their_clients() -> None:
    made, servers, balancers = opened(), {"cp1", "cp2", "cp3"}, {"lb1", "lb2"}
    nodes = {*servers, "w1", "w2"}
    assert allowed(made, "w1") == {10250: servers, 8472: nodes}
    assert allowed(made, "cp1") == {6443: nodes | balancers, 2379: servers, 2380: servers, 10250: servers, 8472: nodes}
    assert allowed(made, "lb1") == {6443: nodes | balancers | ANYWHERE, 0: balancers}
    assert [made.plan()["hosts"][host]["firewall"]["pod_cidrs"] for host in ("w1", "lb1")] == [["10.244.0.0/16"], []]


def test_without_load_balancers_clients_reach_the_api_servers() -> None:
    made = with_ufw(world(1, 1)).set("kube_firewall_api_clients", ["192.0.2.0/24"])
    assert allowed(made, "cp1")[6443] == {"cp1", "w1", "192.0.2.0/24"}


def test_external_etcd_members_reach_both_ports_of_their_peers() -> None:
    made, members = with_ufw(external_etcd()), {"etcd1", "etcd2", "etcd3"}
    assert allowed(made, "etcd1") == {2379: {*members, *made.inventory.control_planes}, 2380: members}


def test_only_active_firewalls_that_differ_cost_a_task() -> None:
    made = with_ufw(world()).set("kube_firewall", "check", "w1")
    made.facts["w2"]["firewall"]["active"] = []
    assert selected(made) == {"cp1", "cp2", "cp3"}
    assert (
        selected(made, "quorum_firewall_prune")
        == selected(opened())
        == selected(opened(), "quorum_firewall_prune")
        == set()
    )


def test_a_new_node_is_allowed_on_the_others() -> None:
    made = opened()
    before = set(made.facts)
    joins("w3")(made)
    assert selected(made) == before
    assert "w3" in allowed(made, "w1")[8472]


def test_nothing_is_removed_while_a_host_is_skipped() -> None:
    made = opened()
    made.facts["cp1"]["firewall"]["obsolete"] = True
    assert selected(made, "quorum_firewall_prune") == {"cp1"}
    del made.facts["lb2"]
    assert selected(made, "quorum_firewall_prune") == set()


def test_a_node_that_the_inventory_lacks_keeps_its_access() -> None:
    made = opened()
    for cluster in clusters(made):
        cluster["nodes"] = [
            *cluster["nodes"],
            {**node("cp9", "1.37.1"), "roles": ["control-plane"], "internal_ip": "10.0.0.99"},
        ]
    assert all("10.0.0.99" in sources for sources in allowed(made, "w1").values())
    assert selected(made, "quorum_firewall_prune") == set()


def test_a_cni_plugin_that_is_no_longer_managed_keeps_its_port() -> None:
    made = opened().set("kube_network_plugin", "none")
    assert set(allowed(made, "w1")) == {8472, 10250}
    assert selected(made, "quorum_firewall_prune") == set()
    for host in made.inventory.nodes:
        made.facts[host]["theirs"]["networks"] = ["10-antrea.conflist", "10-flannel.conflist"]
    assert set(allowed(made, "w1")) == {10250}


def test_a_virtual_ip_on_a_second_interface_is_open_to_the_addresses_in_its_subnet() -> None:
    made = with_ufw(on_a_second_interface().unset("kube_api_vip_interface"))
    interface("w1", "eth1", "192.0.2.21", 24)(made)
    assert allowed(made, "lb1")[0] >= set(SECOND.values())
    assert "192.0.2.21" in allowed(made, "lb1")[6443]
    assert made.plan()["hosts"]["lb1"]["firewall"]["interfaces"] == ["eth0", "eth1"]

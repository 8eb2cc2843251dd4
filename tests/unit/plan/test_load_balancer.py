"""The hosts that run haproxy and keepalived, and their settings."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import interface
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world

NODE_IPS = {"lb1": "10.0.0.5", "lb2": "10.0.0.6", "lb3": "10.0.0.7"}
SECOND = {"lb1": "192.0.2.5", "lb2": "192.0.2.6", "lb3": "192.0.2.7"}


def test_load_balancers_with_a_virtual_ip() -> None:
    balancer = behind_a_vip().plan()["load_balancer"]
    assert balancer["hosts"] == ["lb1", "lb2"]
    assert balancer["bind_port"] == 6443
    assert balancer["backends"][1] == {"name": "cp2", "address": "10.0.0.12", "port": 6443}
    assert balancer["vip_hosts"]["lb2"] == {
        "vip_interface": "eth0",
        "vip_prefix": 24,
        "priority": 253,
        "address": "10.0.0.6",
        "peers": ["10.0.0.5"],
    }


def test_local_load_balancers_run_on_every_node() -> None:
    balancer = world().plan()["load_balancer"]
    assert balancer["hosts"] == ["cp1", "cp2", "cp3", "w1", "w2"]
    assert (balancer["bind_address"], balancer["bind_port"]) == ("127.0.0.1", 8443)
    assert balancer["vip_hosts"] == {}


def test_a_virtual_ip_outside_the_subnet_gets_a_host_prefix() -> None:
    balancer = behind_a_vip().set("kube_api_vip", "10.9.0.5").plan()["load_balancer"]
    assert balancer["vip_hosts"]["lb1"]["vip_prefix"] == 32


def test_keepalived_has_a_play_of_its_own_where_it_runs_on_a_node():
    def apart(made):
        return [name for name, host in made.plan()["hosts"].items() if "quorum_keepalived" in host["groups"]]

    assert apart(behind_a_vip()) == apart(world()) == []
    assert sorted(apart(behind_a_vip().group("load_balancer", "lb1", "cp1"))) == ["cp1", "lb1"]


def test_vrrp_uses_addresses_of_the_virtual_ips_family() -> None:
    made = behind_a_vip().set("kube_api_vip", "fd00::100")
    for host, address in (("lb1", "fd00::5"), ("lb2", "fd00::6")):
        for one in ("fe80::1", "fd00::100", address):
            made.facts[host]["addresses"].append({"interface": "eth0", "address": one, "prefix": 64, "mtu": 1500})
    lb1 = made.plan()["load_balancer"]["vip_hosts"]["lb1"]
    assert (lb1["address"], lb1["peers"]) == ("fd00::5", ["fd00::6"])


def on_a_second_interface(running: dict[str, str] | None = None, holders: str = "lb1") -> World:
    """The VIP is on eth1, the node IPs on eth0. `running` has the VRRP source address of each configured host."""
    made = world(load_balancers=3).set("kube_api_vip", "192.0.2.100").set("kube_api_vip_interface", "eth1")
    for host, address in SECOND.items():
        for one in ("198.51.100.1", address, *(["192.0.2.100"] if running and host in holders else [])):
            interface(host, "eth1", one, 24)(made)
    for host, source in (running or {}).items():
        peers = [one for one in (running or {}).values() if one != source]
        vrrp = {"addresses": ["192.0.2.100/24 dev eth1"], "interface": "eth1", "source": source, "peers": peers}
        made.facts[host]["load_balancer"] = vrrp
    return made


def vrrp(made: World, host: str = "lb1") -> list[str]:
    """The source address, followed by the peers."""
    settings = made.plan()["load_balancer"]["vip_hosts"][host]
    return [settings["address"], *settings["peers"]]


def test_vrrp_uses_the_addresses_of_the_virtual_ips_interface() -> None:
    assert vrrp(on_a_second_interface()) == list(SECOND.values())


def test_the_default_interface_is_the_one_in_the_virtual_ips_subnet() -> None:
    made = on_a_second_interface().unset("kube_api_vip_interface")
    assert made.check().lines == []
    assert made.plan()["load_balancer"]["vip_hosts"]["lb1"]["vip_interface"] == "eth1"
    made.set("kube_allow_vip_outside_subnet", True)
    assert made.plan()["load_balancer"]["vip_hosts"]["lb1"]["vip_interface"] == "eth0"


def test_vrrp_between_node_ips_is_kept_if_it_works() -> None:
    assert vrrp(on_a_second_interface(NODE_IPS)) == list(NODE_IPS.values())


def test_vrrp_between_node_ips_is_replaced_if_two_hosts_hold_the_virtual_ip() -> None:
    assert vrrp(on_a_second_interface(NODE_IPS, holders="lb1 lb2")) == list(SECOND.values())


def test_a_node_ip_that_never_had_a_peer_is_replaced_when_peers_are_added() -> None:
    made = on_a_second_interface({"lb1": "10.0.0.5"})
    assert vrrp(made) == list(SECOND.values())
    assert vrrp(made.group("load_balancer", "lb1")) == ["10.0.0.5"]


def test_vrrp_follows_the_virtual_ip_to_another_interface() -> None:
    made = on_a_second_interface(NODE_IPS)
    for host in NODE_IPS:
        made.facts[host]["load_balancer"].update(interface="eth0", addresses=["10.0.0.100/24 dev eth0"])
    assert vrrp(made) == list(SECOND.values())


@pytest.mark.parametrize("running", [NODE_IPS, SECOND])
@pytest.mark.parametrize("unreachable", [["lb2"], ["lb3"], ["lb2", "lb3"]])
def test_an_unreachable_peer_keeps_its_address(running: dict[str, str], unreachable: list[str]) -> None:
    made = on_a_second_interface(running)
    for host in unreachable:
        del made.facts[host]
    assert vrrp(made) == list(running.values())


def test_an_unreachable_peer_is_not_confused_with_a_removed_one() -> None:
    made = on_a_second_interface(SECOND).group("load_balancer", "lb1", "lb3")
    del made.facts["lb2"], made.facts["lb3"]
    assert SECOND["lb3"] in vrrp(made)

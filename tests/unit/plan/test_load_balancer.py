"""The hosts that run haproxy and keepalived, and their settings."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, world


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

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A joined host keeps its address however Ansible reaches it, and a new one never gets a virtual address."""

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import interface, joins
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    ADDRESSES,
    behind_a_vip,
    clusters,
    deployed,
    world,
)


def node_ips(made):
    return {host: plan["node_ips"] for host, plan in made.plan()["hosts"].items()}


def codes(made):
    return {finding.code for finding in made.check().findings}


def running(made):
    """A cluster whose Node objects and etcd members have their addresses."""
    deployed(made)
    for cluster in clusters(made):
        for node in cluster["nodes"]:
            node["internal_ip"] = made.address(node["name"])
        for member in cluster["etcd"]["members"]:
            member["peer_urls"] = [f"https://{made.address(member['name'])}:2380"]
    return made


def through_a_vpn(made):
    for host in made.facts:
        address = made.address(host).replace("10.0.", "172.30.")
        interface(host, "wg0", address, 16)(made)
        made.set("ansible_host", address, host)


def by_name(answers):
    def change(made):
        for host, facts in made.facts.items():
            made.set("ansible_host", f"{host}.example.com", host)
            facts["resolved"] = {f"{host}.example.com": answers(facts)}

    return change


def through_nat(made):
    for number, host in enumerate(made.facts, 1):
        made.set("ansible_host", f"192.0.2.{number}", host)


def through_tunnels(made):
    for number, host in enumerate(made.facts, 2201):
        made.set("ansible_host", "127.0.0.1", host).set("ansible_port", number, host)


def over_ipv6(made):
    for number, host in enumerate(made.facts, 1):
        interface(host, "eth0", f"2001:db8::{number}", 64)(made)
        made.set("ansible_host", f"2001:db8::{number}", host)


DEBIAN_HOSTS_FILE = by_name(lambda _facts: ["127.0.1.1"])
MYHOSTNAME = by_name(lambda facts: sorted(one["address"] for one in facts["addresses"]))
ROUTES = {
    "vpn": through_a_vpn,
    "127.0.1.1": DEBIAN_HOSTS_FILE,
    "myhostname": MYHOSTNAME,
    "nat": through_nat,
    "tunnel": through_tunnels,
    "ipv6": over_ipv6,
}
SITES = {
    "vip": behind_a_vip,
    "local": world,
    "direct": lambda: world(1, 1),
    "balancer": lambda: world(load_balancers=1),
}


@pytest.mark.parametrize("site", SITES.values(), ids=SITES)
@pytest.mark.parametrize("route", ROUTES.values(), ids=ROUTES)
def test_another_route_to_the_hosts_changes_nothing(site, route):
    made = running(site())
    for host in made.facts:
        interface(host, "eth1", made.address(host).replace("10.0.", "10.1."), 24)(made)
    before, findings = made.plan(), codes(made)
    route(made)
    assert {**made.plan(), "kubeconfig_hints": []} == before
    assert codes(made) == findings


@pytest.mark.parametrize("host", ["cp2", "w1", "lb2"])
def test_an_unreachable_host_keeps_its_address(host):
    made = running(behind_a_vip())
    through_a_vpn(made)
    del made.facts[host]
    assert node_ips(made)[host] == [ADDRESSES[host]]


def test_an_unreachable_node_cannot_claim_another_address():
    made = running(world())
    del made.facts["w1"]
    next(node for node in next(clusters(made))["nodes"] if node["name"] == "w1")["internal_ip"] = ADDRESSES["w2"]
    assert node_ips(made)["w1"] == [ADDRESSES["w1"]]


def test_an_external_etcd_member_keeps_its_address_and_directory_without_any_control_plane():
    made = world().group("etcd", "e1")
    address = made.address("e1")
    made.facts["e1"]["etcd_member"] = {"address": address, "directory": "/data/etcd"}
    through_a_vpn(made)
    assert made.plan()["etcd"]["endpoints"] == [f"https://{address}:2379"]
    assert made.plan()["hosts"]["e1"]["etcd_directory"] == "/data/etcd"


def test_kube_node_ip_does_not_move_a_joined_node():
    made = running(world(1, 1))
    before = made.plan()
    interface("cp1", "eth1", "10.1.0.11", 24)(made)
    made.set("kube_node_ip", "10.1.0.11", "cp1")
    assert (made.plan(), codes(made)) == (before, {"W1036"})


def test_a_new_node_joins_the_network_of_the_cluster_and_not_that_of_ssh():
    made = running(world())
    joins("w3", "10.0.0.31")(made)
    through_a_vpn(made)
    assert node_ips(made)["w3"] == ["10.0.0.31"]
    made.set("kube_node_ip", "172.30.0.31", "w3")
    assert node_ips(made)["w3"] == ["172.30.0.31"]


@pytest.mark.parametrize("route", [DEBIAN_HOSTS_FILE, MYHOSTNAME, through_nat])
@pytest.mark.parametrize("name", ["docker0", "br-0123456789ab", "virbr0", "podman0", "flannel.1", "cni0", "kube-ipvs0"])
def test_a_new_host_never_gets_the_address_of_a_virtual_network(route, name):
    made = world(1, 0)
    interface("cp1", name, "10.0.0.1", 32)(made)
    made.facts["cp1"]["ssh_address"] = "10.0.0.1"
    route(made)
    assert node_ips(made) == {"cp1": [ADDRESSES["cp1"]]}


def test_a_new_host_never_gets_the_vip_of_another_keepalived_instance():
    made = world(1, 0)
    interface("cp1", "eth0", "10.0.0.1", 24)(made)
    made.facts["cp1"]["theirs"] = {"keepalived": {"vrrp_instance web": ["10.0.0.1"]}}
    MYHOSTNAME(made)
    assert node_ips(made) == {"cp1": [ADDRESSES["cp1"]]}


@pytest.mark.parametrize(
    ("site", "facts", "expected"),
    [
        (world, {}, []),
        (world, {"default_routes": [{"interface": "eth1", "family": 4}]}, ["10.1.0.21"]),
        (world, {"default_routes": [{"interface": "eth1", "family": 4}], "ssh_address": "10.0.0.21"}, ["10.0.0.21"]),
        (behind_a_vip, {"ssh_address": "10.1.0.21"}, ["10.0.0.21"]),
    ],
    ids=["no hint", "default route", "ssh", "the subnet of the VIP"],
)
def test_a_new_host_with_two_interfaces_and_a_name(site, facts, expected):
    made = site()
    interface("w1", "eth1", "10.1.0.21", 24)(made)
    DEBIAN_HOSTS_FILE(made)
    made.facts["w1"].update(facts)
    assert node_ips(made)["w1"] == expected


def test_virtual_machines_do_not_get_the_address_that_they_share_behind_nat():
    made = world()
    for host, facts in made.facts.items():
        interface(host, "nat0", "10.0.2.15", 24)(made)
        facts.update(ssh_address="10.0.2.15", default_routes=[{"interface": "nat0", "family": 4}])
    through_tunnels(made)
    assert node_ips(made) == {host: [ADDRESSES[host]] for host in made.facts}


def test_a_dual_stack_node_keeps_both_addresses_when_its_interface_gets_another():
    made = world(1, 0).set("kube_pod_subnet", "10.244.0.0/16,fd10:244::/56")
    interface("cp1", "eth0", "fd00::11", 64)(made)
    deployed(made).facts["cp1"]["configuration"]["kubelet_flags"] = ["--node-ip=10.0.0.11,fd00::11"]
    interface("cp1", "eth0", "2001:db8::11", 64)(made)
    assert node_ips(made) == {"cp1": ["10.0.0.11", "fd00::11"]}


@pytest.mark.parametrize("route", [lambda _made: None, through_a_vpn])
def test_a_load_balancer_does_not_get_its_second_address_because_that_is_the_endpoint(route):
    made = running(world(load_balancers=1).set("kube_api_endpoint", "203.0.113.5:6443"))
    interface("lb1", "eth1", "203.0.113.5", 24)(made)
    route(made)
    assert node_ips(made)["lb1"] == [ADDRESSES["lb1"]]


def test_an_unreachable_load_balancer_does_not_get_a_former_endpoint():
    made = running(world(load_balancers=1))
    next(clusters(made))["cluster_configuration"]["apiServer"]["certSANs"].insert(2, "10.0.0.99")
    through_a_vpn(made)
    del made.facts["lb1"]
    assert node_ips(made)["lb1"] == [ADDRESSES["lb1"]]


def test_a_failed_join_does_not_fix_the_address():
    made = world()
    interface("w1", "eth1", "10.1.0.21", 24)(made)
    made.facts["w1"]["kubeadm"]["state"] = "partial"
    made.facts["w1"]["configuration"] = {"kubelet_flags": ["--node-ip=10.1.0.21"]}
    assert node_ips(made)["w1"] == [ADDRESSES["w1"]]


def test_the_unmounted_disk_of_an_etcd_member_is_found_although_the_inventory_has_another_directory():
    made = world().group("etcd", "e1")
    made.facts["e1"].update(etcd_member={"address": made.address("e1"), "directory": "/data/etcd"}, unmounted=["/data"])
    assert "E1032" in codes(made)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Changing a running cluster's endpoint: which hosts switch, what serves both endpoints, and the final cleanup."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    ADDRESSES,
    World,
    behind_a_vip,
    clusters,
    deployed,
    world,
)

ALONE, VIP, OTHER_VIP, LOCAL = "10.0.0.11:6443", "10.0.0.100:6443", "10.0.0.101:6443", "127.0.0.1:8443"


def balanced(made: World) -> World:
    """The running cluster gets two load balancers with a VIP."""
    for host in ("lb1", "lb2"):
        made.add(host, ADDRESSES[host])
    return made.group("load_balancer", "lb1", "lb2").set("kube_api_vip", "10.0.0.100").set("kube_confirm_endpoint", VIP)


def grown() -> World:
    """A cluster with one control plane and a worker, which also gets two more control planes."""
    return balanced(deployed(world(1, 1))).group("kube_control_plane", "cp1", "cp2", "cp3")


def in_group(plan: dict[str, Any], group: str) -> list[str]:
    """Hosts of a play."""
    return [host for host, one in plan["hosts"].items() if f"quorum_{group}" in one["groups"]]


def move(made: World, endpoint: str, *places: str) -> None:
    """Let these kubeconfigs and stored configurations name the endpoint."""
    for facts in made.facts.values():
        for found in (facts.get("configuration") or {}, facts["cluster"] or {}):
            servers = found.get("servers", {})
            servers.update({name: f"https://{endpoint}" for name in servers if name in places})
    for cluster in clusters(made) if "kubeadm-config" in places else ():
        cluster["cluster_configuration"]["controlPlaneEndpoint"] = endpoint


def test_one_control_plane_is_scaled_to_three_behind_load_balancers() -> None:
    made = grown()
    assert made.check().errors == ()
    plan = made.plan()
    actions = {host: one["action"] for host, one in plan["hosts"].items() if one["action"] != "none"}
    joins = dict.fromkeys(("cp2", "cp3"), "join_control_plane")
    assert actions == {"cp1": "change_control_plane", "w1": "change_worker", **joins}
    assert (plan["endpoint"], plan["former_endpoints"]) == (VIP, [ALONE])
    assert in_group(plan, "move_control_plane") == ["cp1"]
    assert in_group(plan, "old_endpoint") == []  # the control plane itself was the endpoint, and still answers there
    assert {"10.0.0.100", "10.0.0.11"} < set(plan["api_server_sans"])


def test_a_killed_run_is_resumed_without_a_confirmation() -> None:
    made = grown().unset("kube_confirm_endpoint")
    assert [one.code for one in made.check().errors] == ["E0412"]
    move(made, VIP, "kubeadm-config")
    assert made.check().errors == ()
    plan = made.plan()
    assert (in_group(plan, "move_control_plane"), plan["former_endpoints"]) == (["cp1"], [ALONE])
    assert {"cp1", "w1"} == {host for host, one in plan["hosts"].items() if one["action"].startswith("change_")}
    move(made, VIP, "admin.conf", "kubelet.conf", "cluster-info", "kube-proxy")
    for cluster in clusters(made):
        cluster["cluster_configuration"]["apiServer"]["certSANs"] = plan["api_server_sans"]
    made.facts["cp1"]["configuration"]["sans"] += plan["api_server_sans"]
    after = made.plan()
    assert {one["action"] for one in after["hosts"].values()} == {"none", "join_control_plane"}
    assert after["api_server_sans"] == plan["api_server_sans"], "names of the old endpoint stay in the certificates"


def test_load_balancers_serve_both_virtual_ips_until_all_hosts_have_moved() -> None:
    made = deployed().set("kube_api_vip", "10.0.0.101").set("kube_load_balancer_port", 7443)
    plan = made.plan()
    old = {"binds": ["*:6443"], "addresses": ["10.0.0.100/24 dev eth0"]}
    assert plan["load_balancer"]["before"] == {"lb1": old, "lb2": old}
    assert in_group(plan, "old_endpoint") == ["lb1", "lb2"]
    move(made, "10.0.0.101:7443", "kubeadm-config", "admin.conf", "kubelet.conf", "cluster-info", "kube-proxy")
    plan = made.plan()
    assert (plan["load_balancer"]["before"], in_group(plan, "old_endpoint")) == ({}, [])


def test_local_load_balancers_are_removed_when_dedicated_ones_take_over() -> None:
    made = balanced(deployed(world()))
    assert made.check().errors == ()
    nodes = ["cp1", "cp2", "cp3", "w1", "w2"]
    for places in ((), ("kubeadm-config", "admin.conf", "kubelet.conf", "cluster-info", "kube-proxy")):
        move(made, VIP, *places)
        plan = made.plan()
        assert plan["load_balancer"]["unneeded"] == {node: ["haproxy"] for node in nodes}
        assert in_group(plan, "old_endpoint") == nodes


def test_keepalived_is_removed_with_the_last_virtual_ip() -> None:
    made = behind_a_vip()
    plan = deployed(made).unset("kube_api_vip").set("kube_api_endpoint", "api.example.com:6443").plan()
    assert plan["load_balancer"]["unneeded"] == {"lb1": ["keepalived"], "lb2": ["keepalived"]}


def test_after_a_backup_from_before_the_move_the_cluster_follows_its_hosts() -> None:
    made = deployed()
    move(made, OTHER_VIP, "kubeadm-config", "cluster-info", "kube-proxy")
    assert made.check().errors == ()
    plan = made.plan()
    assert plan["hosts"]["cp1"]["action"] == "change_control_plane"
    assert in_group(plan, "move_control_plane") == []


def test_a_cluster_that_was_built_without_an_endpoint_has_the_address_of_its_control_plane() -> None:
    made = deployed(world(1, 1))
    for cluster in clusters(made):
        del cluster["cluster_configuration"]["controlPlaneEndpoint"]
    assert made.check().errors == ()
    made.group("kube_control_plane", "cp1", "cp2", "cp3")
    assert [one.code for one in made.check().errors] == ["E0412"]


def resolving(made: World, address: str, *hosts: str) -> World:
    """The endpoint's name has this address on these hosts, or on all."""
    for host in hosts or made.facts:
        made.facts[host]["resolved"] = {"api.lab": [address]}
    return made


def behind_a_name() -> World:
    """A running cluster whose endpoint is a name of the virtual IP."""
    return resolving(deployed(behind_a_vip().set("kube_api_endpoint", "api.lab:6443")), "10.0.0.100")


def served(made: World) -> tuple[dict[str, Any], list[str]]:
    """What load balancers serve beside the inventory's settings, and the hosts from which this run removes it."""
    plan = made.plan()
    return plan["load_balancer"]["before"], in_group(plan, "old_endpoint")


OLD_VIP = {host: {"binds": [], "addresses": ["10.0.0.100/24 dev eth0"]} for host in ("lb1", "lb2")}


def test_the_old_virtual_ip_stays_until_no_host_resolves_the_endpoint_to_it() -> None:
    made = behind_a_name().set("kube_api_vip", "10.0.0.101")
    assert served(made) == (OLD_VIP, [])
    assert served(resolving(made, "10.0.0.101", "cp1", "cp2", "cp3", "w1")) == (OLD_VIP, [])
    assert served(resolving(made, "10.0.0.101")) == ({}, [])


def test_the_port_of_the_endpoint_stays() -> None:
    old = {"binds": ["*:6443"], "addresses": []}
    made = behind_a_name().set("kube_load_balancer_port", 8443)
    assert served(made) == ({"lb1": old, "lb2": old}, [])
    assert served(resolving(made, "10.0.0.6")) == ({"lb1": old, "lb2": old}, [])
    assert served(resolving(made, "192.0.2.1")) == ({}, []), "another load balancer is in front"


def test_keepalived_stays_while_the_endpoint_is_its_address() -> None:
    made = behind_a_name().unset("kube_api_vip")
    assert served(made)[1] == []
    assert served(resolving(made, "10.0.0.5"))[1] == ["lb1", "lb2"]
    assert served(deployed().unset("kube_api_vip").set("kube_api_endpoint", VIP))[1] == []


def test_a_new_load_balancer_serves_the_old_address_too_because_it_may_become_the_vrrp_master() -> None:
    made = behind_a_name().add("lb3", ADDRESSES["lb3"]).group("load_balancer", "lb3", "lb1", "lb2")
    made.facts["lb3"]["addresses"][0]["interface"] = "ens3"
    made.set("kube_api_vip", "10.0.0.101").set("kube_load_balancer_port", 8443)
    assert served(made)[0]["lb3"] == {"binds": ["*:6443"], "addresses": ["10.0.0.100/24 dev ens3"]}


def interrupted() -> World:
    """A move to another virtual IP that has reached everything except the workers."""
    made = deployed().set("kube_api_vip", "10.0.0.101")
    move(made, OTHER_VIP, "kubeadm-config", "admin.conf", "cluster-info", "kube-proxy")
    for host in ("lb1", "lb2"):
        made.facts[host]["load_balancer"]["addresses"].append("10.0.0.101/24 dev eth0")
    return made


def test_the_second_run_of_a_move_keeps_the_old_address_for_nodes_that_it_has_not_seen() -> None:
    made = interrupted()
    assert served(made) == (OLD_VIP, ["lb1", "lb2"])
    del made.facts["w2"]
    assert served(made) == (OLD_VIP, [])
    move(made, OTHER_VIP, "kubelet.conf")
    assert served(made) == (OLD_VIP, [])
    assert served(made.group("kube_node", "w1")) == (OLD_VIP, []), "w2 is still a node of the cluster"

"""Each host's action follows from the inventory and the hosts' state."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import (
    dual_stack,
    external_etcd,
    one_node,
    partly_built,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    CA,
    World,
    behind_a_vip,
    clusters,
    deployed,
    world,
)


def actions(plan: dict[str, Any]) -> dict[str, str]:
    """Host to action."""
    return {host: one["action"] for host, one in plan["hosts"].items()}


def test_fresh_hosts_are_initialised_and_joined() -> None:
    plan = behind_a_vip().plan()
    assert actions(plan) == {
        "cp1": "init",
        "cp2": "join_control_plane",
        "cp3": "join_control_plane",
        "w1": "join_worker",
        "w2": "join_worker",
        "lb1": "none",
        "lb2": "none",
    }
    assert plan["first_control_plane"] == "cp1"
    assert plan["initialized"] is False
    assert plan["ca_cert_hash"] is None
    assert not any(one["clean"] for one in plan["hosts"].values())


def test_a_finished_cluster_has_nothing_to_do() -> None:
    plan = deployed().plan()
    assert set(actions(plan).values()) == {"none"}
    assert plan["initialized"] is True
    assert plan["ca_cert_hash"] == CA


def test_an_interrupted_build_resumes() -> None:
    plan = partly_built().plan()
    assert plan["initialized"] is True
    assert actions(plan)["cp1"] == "none"
    assert actions(plan)["cp2"] == "join_control_plane"
    assert [host for host, one in plan["hosts"].items() if one["clean"]] == ["cp2"]


def test_an_interrupted_first_control_plane_is_initialised_again() -> None:
    made = world()
    made.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane")
    plan = made.plan()
    assert plan["hosts"]["cp1"]["action"] == "init"
    assert plan["hosts"]["cp1"]["clean"] is True
    assert plan["initialized"] is False


def test_interrupted_work_is_finished_before_new_work_starts() -> None:
    made = world()
    made.facts["cp2"]["kubeadm"].update(state="partial", role="control_plane")
    plan = made.plan()
    assert plan["first_control_plane"] == "cp2"
    assert (actions(plan)["cp1"], actions(plan)["cp2"]) == ("join_control_plane", "init")


def test_the_first_control_plane_is_a_reachable_one() -> None:
    made = deployed()
    made.facts["cp1"]["cluster"]["api_ready"] = False
    assert made.plan()["first_control_plane"] == "cp2"


def test_a_new_first_host_in_the_group_does_not_bootstrap_a_second_cluster() -> None:
    made = deployed()
    made.add("cp0", "10.0.0.10")
    made.raw.groups["kube_control_plane"].insert(0, "cp0")
    plan = made.plan()
    assert plan["first_control_plane"] == "cp1"
    assert actions(plan)["cp0"] == "join_control_plane"


def test_a_node_whose_object_is_gone_joins_again() -> None:
    made = deployed()
    for cluster in clusters(made):
        cluster["nodes"] = [node for node in cluster["nodes"] if node["name"] != "w2"]
    plan = made.plan()
    assert plan["hosts"]["w2"] == {**plan["hosts"]["w2"], "action": "join_worker", "clean": True, "state": "partial"}
    assert actions(plan)["w1"] == "none"


def test_a_join_that_finished_during_fact_gathering_is_not_a_deleted_node() -> None:
    made = deployed()
    older = next(clusters(made))
    older["nodes"] = [node for node in older["nodes"] if node["name"] not in ("cp2", "w2")]
    made.facts["w2"]["waited"] = True
    plan = made.plan()
    assert {host: plan["hosts"][host]["action"] for host in ("cp2", "w2")} == {"cp2": "none", "w2": "none"}
    assert not plan["hosts"]["cp2"]["clean"]


def without_member(made: World, gone: str, agreement: bool = True) -> None:
    """This host's etcd is down, and the reachable members do not list it."""
    for cluster in clusters(made):
        kept = [member for member in cluster["etcd"]["members"] if member["name"] != gone]
        cluster["etcd"] = {"members": kept, "agreement": agreement}
    made.facts[gone]["cluster"].update(api_ready=False, nodes=[], etcd={"members": [], "agreement": False})


def test_a_control_plane_removed_from_etcd_joins_again() -> None:
    made = deployed()
    without_member(made, "cp2")
    hosts = made.plan()["hosts"]
    assert hosts["cp2"] == {**hosts["cp2"], "action": "join_control_plane", "clean": True, "state": "partial"}
    assert {hosts[host]["action"] for host in ("cp1", "cp3", "w1", "w2")} == {"none"}


def _waited(made: World) -> None:
    made.facts["cp2"]["waited"] = True


def _known_by_its_address(made: World) -> None:
    for cluster in clusters(made):
        if cluster["etcd"]["members"]:
            cluster["etcd"]["members"].append({"name": "", "peer_urls": ["https://10.0.0.12:2380"]})


def _sees_itself(made: World) -> None:
    made.facts["cp2"]["cluster"]["etcd"]["members"] = [{"name": "cp2"}]


def _no_list(made: World) -> None:
    for cluster in clusters(made):
        cluster["etcd"]["members"] = []


def _other_etcd(made: World) -> None:
    for cluster in clusters(made):
        cluster["etcd"]["members"] = [{"name": "etcd1"}, {"name": "etcd2"}]


def _no_agreement(made: World) -> None:
    for cluster in clusters(made):
        cluster["etcd"]["agreement"] = False


@pytest.mark.parametrize("doubt", [_waited, _known_by_its_address, _sees_itself, _no_list, _other_etcd, _no_agreement])
def test_unknown_etcd_membership_does_not_count_as_removed(doubt: Callable[[World], None]) -> None:
    made = deployed()
    without_member(made, "cp2")
    doubt(made)
    plan = made.plan()
    assert set(actions(plan).values()) == {"none"}
    assert not any(one["clean"] for one in plan["hosts"].values())


def test_skipped_hosts_do_nothing() -> None:
    made = deployed()
    del made.facts["w2"]
    plan = made.plan()
    assert plan["hosts"]["w2"]["state"] == "unknown"
    assert plan["hosts"]["w2"]["action"] == "none"


def test_sans_cover_every_endpoint_but_not_individual_control_planes() -> None:
    plan = behind_a_vip().set("kube_cert_extra_sans", ["api.example.com"]).plan()
    assert plan["api_server_sans"] == [
        "10.0.0.100",
        "lb1",
        "10.0.0.5",
        "lb2",
        "10.0.0.6",
        "localhost",
        "127.0.0.1",
        "api.example.com",
    ]
    assert world(5).plan()["api_server_sans"] == world(3).plan()["api_server_sans"]


def test_external_etcd_brings_its_members() -> None:
    plan = external_etcd().plan()
    assert plan["etcd"]["external"] is True
    assert plan["etcd"]["endpoints"][0].startswith("https://10.0.1.")
    assert plan["etcd"]["members"][0]["name"] == "etcd1"
    assert plan["etcd"]["members"][0]["peer_url"].endswith(":2380")
    stacked = {"external": False, "version": "3.7.5", "members": [], "endpoints": []}
    stacked |= {"quota_bytes": 2 << 30, "expose_metrics": False, "snapshot_hosts": ["cp1", "cp2", "cp3"]}
    assert world().plan()["etcd"] == stacked


def test_dual_stack_takes_the_second_address_of_the_interface() -> None:
    assert dual_stack().plan()["hosts"]["cp1"]["node_ips"] == ["10.0.0.11", "fd00::1"]
    assert world().plan()["hosts"]["cp1"]["node_ips"] == ["10.0.0.11"]


def test_nodes_with_labels_and_taints() -> None:
    made = world().group("kube_node", "cp1", "w1")
    made.set("kube_node_labels", {"rack": 3}, "w1").set(
        "kube_node_taints", [{"key": "a", "effect": "NoSchedule"}], "w1"
    )
    nodes = {node["name"]: node for node in made.plan()["nodes"]}
    assert nodes["cp1"]["control_plane_taint"] is False
    assert nodes["cp2"]["control_plane_taint"] is True
    assert nodes["w1"] == {"name": "w1", "labels": {"rack": "3"}, "taints": [{"key": "a", "effect": "NoSchedule"}]}


def test_one_node_is_both() -> None:
    host = one_node().plan()["hosts"]["cp1"]
    assert host["roles"] == ["control_plane"]
    assert host["schedulable"] is True


def test_the_packages_of_a_node_follow_its_kubelet_while_that_is_older_than_the_cluster() -> None:
    made = deployed()
    made.facts["w1"]["versions"]["kubelet"] = "1.36.3"
    assert {host: one["version"] for host, one in made.plan()["hosts"].items() if one["version"]} == {"w1": "1.36.3"}


def test_unmanaged_external_etcd_is_used_as_it_is() -> None:
    made = deployed()
    external = {"caFile": "/etc/kubernetes/pki/etcd/ca.crt", "endpoints": ["https://10.0.9.1:2379"]}
    for cluster in clusters(made):
        cluster["cluster_configuration"]["etcd"] = {"external": external}
    for host in made.inventory.control_planes:
        made.facts[host]["configuration"]["components"].pop("etcd")
        made.facts[host]["configuration"]["components"]["kube-apiserver"].append("--etcd-servers=https://10.0.9.1:2379")
    plan = made.plan()
    assert (plan["etcd"]["external"], plan["etcd"]["endpoints"]) == (True, ["https://10.0.9.1:2379"])
    assert {one["action"] for one in plan["hosts"].values()} == {"none"}


def test_only_the_nodes_of_a_new_cluster_join_at_once() -> None:
    together = {name for name, host in world().plan()["hosts"].items() if "quorum_join_together" in host["groups"]}
    assert together == {"cp2", "cp3", "w1", "w2"}
    restored = world()
    restored.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane")
    for made in (restored, deployed(), world(1, 2)):
        assert "quorum_join_together" not in str(made.plan()["hosts"])


def test_a_node_pulls_what_it_lacks() -> None:
    made = world()
    wanted = made.plan()["hosts"]["w1"]["images"]
    made.facts["w1"]["images"] = wanted[1:]
    host = made.plan()["hosts"]["w1"]
    assert (host["missing_images"], host["images"]) == (wanted[:1], wanted)

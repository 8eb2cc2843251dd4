"""Hosts in service are changed in turn, and new hosts at once."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import corruption
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.containerd_edits import EDITED
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import bare, behind_a_vip, deployed, world


def rollouts(made):
    return {host: one["rollout"] for host, one in made.plan()["hosts"].items()}


def test_a_new_cluster_has_no_rollout():
    assert behind_a_vip().plan()["rollout_order"] == []
    assert {one["step"] for one in rollouts(behind_a_vip()).values()} == {"none"}


def test_workers_go_first_and_the_holder_of_the_virtual_ip_after_its_standby():
    made = deployed()
    made.facts["lb1"]["addresses"].append({"interface": "eth0", "address": "10.0.0.100", "prefix": 24, "mtu": 1500})
    assert made.plan()["rollout_order"] == ["w1", "w2", "lb2", "lb1", "cp1", "cp2", "cp3"]
    assert {host for host, one in rollouts(made).items() if one["tier"] == "worker"} == {"w1", "w2"}


def test_a_node_has_to_reach_the_api_and_dns_services():
    probes = rollouts(deployed())["w1"]["probes"]
    assert probes == {"load_balancer": False, "node_name": "w1", "services": ["10.96.0.1:443", "10.96.0.10:53"]}
    assert rollouts(deployed(world()))["w1"]["probes"]["load_balancer"] is True


def test_an_unreachable_server_is_a_peer_and_a_new_one_is_not():
    made = deployed()
    del made.facts["cp2"], made.facts["lb2"]
    made.facts["cp3"] = bare("cp3", "10.0.0.13")
    found = rollouts(made)
    assert found["cp1"]["probes"]["api_server_peers"] == ["10.0.0.12:6443"]
    assert found["lb1"]["probes"]["load_balancer_peers"] == ["10.0.0.6:6443"]
    assert found["cp3"]["step"] == "none"


def test_a_new_load_balancer_starts_keepalived_after_its_peers_know_it():
    hosts = deployed().group("load_balancer", "lb1", "lb2", "lb3").plan()["hosts"]
    assert [host for host, one in hosts.items() if "quorum_keepalived" in one["groups"]] == ["lb3"]


def test_keepalived_changes_everywhere_at_once_while_the_virtual_ip_moves():
    found = rollouts(deployed().set("kube_api_vip", "10.0.0.101"))
    assert [found[host]["step"] for host in ("lb1", "lb2", "w1")] == ["apply", "apply", "stage"]


def test_keepalived_changes_everywhere_at_once_for_another_router_id():
    made = deployed()
    for host in ("lb1", "lb2"):
        made.facts[host]["load_balancer"]["router_id"] = made.inventory.number("kube_api_vip_router_id")
    assert rollouts(made)["lb1"]["step"] == "stage"
    assert rollouts(made.set("kube_api_vip_router_id", 99))["lb1"]["step"] == "apply"


def test_a_restore_without_control_planes_neither_waits_for_workers_nor_touches_their_runtime():
    made = deployed()
    EDITED(made)
    reset("cp1", "cp2", "cp3")(made)
    assert (rollouts(made)["w1"]["step"], rollouts(made)["w1"]["keeps_runtime"]) == ("apply", True)
    assert "E1090" not in {finding.code for finding in made.check().findings}
    assert rollouts(deployed())["w1"]["keeps_runtime"] is False


def test_a_load_balancer_without_keepalived_cannot_take_the_virtual_ip():
    made = deployed()
    made.facts["lb1"]["load_balancer"]["keepalived_active"] = True
    made.facts["lb2"]["load_balancer"]["keepalived_active"] = False
    assert [rollouts(made)[host]["vip_peers"] for host in ("lb1", "lb2", "w1")] == [[], ["10.0.0.5:6443"], []]
    del made.facts["lb2"]
    assert rollouts(made)["lb1"]["vip_peers"] == ["10.0.0.6:6443"]


def gated(made, group="quorum_change_disturbs_pods"):
    return [host for host, one in made.plan()["hosts"].items() if group in one["groups"]]


def test_only_the_restart_of_a_kubelet_before_1_35_needs_the_workload_gate():
    old, new = deployed(version="1.34.3"), deployed(version="1.35.4")
    assert gated(old) == gated(new.set("kube_kubelet_config", {"maxPods": 90})) == []
    assert gated(old.set("kube_kubelet_config", {"maxPods": 90})) == ["cp1", "cp2", "cp3", "w1", "w2"]


def test_a_repair_is_not_gated_and_keeps_the_node_of_a_member_without_data():
    made = deployed(version="1.34.3")
    made.facts["cp3"]["kubeadm"].update(state="partial", data_loss="has no data")
    made.facts["cp2"]["cluster"]["api_ready"] = False
    assert gated(made, "quorum_restart_disturbs_pods") == ["cp1", "w1", "w2"]
    assert [host for host, one in made.plan()["hosts"].items() if one["keeps_node"]] == ["cp3"]


@pytest.mark.parametrize(("loss", "recorded"), [(corruption.DATABASE, ["cp3", "w1"]), (corruption.ALARMED, [])])
def test_no_workloads_are_recorded_before_a_rejoin_while_etcd_rejects_writes(loss, recorded):
    made = deployed()
    made.facts["cp3"]["kubeadm"].update(state="partial", data_loss=loss)
    made.facts["w1"]["kubeadm"].update(state="partial")
    assert gated(made, "quorum_rejoin_disturbs_pods") == recorded

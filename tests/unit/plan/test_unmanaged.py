# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan for control plane nodes with their own static pods."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.current_endpoint import VIP, with_kube_vip
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed


def held_by(host):
    made = with_kube_vip()
    made.purpose, made.raw.deferred = "build", {}
    made.facts[host]["addresses"].append({"interface": "eth0", "address": VIP, "prefix": 32, "mtu": 1500})
    return made


def test_an_ordinary_cluster_pays_nothing():
    plan = deployed().plan()
    assert (plan["file_sources"], plan["restart_order"]) == ([], ["cp1", "cp2", "cp3"])
    assert not any(one["moves_endpoint"] for one in plan["hosts"].values())


def test_the_holder_of_the_endpoint_goes_last():
    plan = held_by("cp1").plan()
    assert plan["restart_order"] == plan["change_order"] == plan["rollout_order"][-3:] == ["cp2", "cp3", "cp1"]


def test_an_interrupted_upgrade_goes_first_although_the_address_has_moved():
    made = held_by("cp2")
    made.facts["cp3"]["upgrading_to"] = "1.37.3"
    assert made.plan()["restart_order"] == ["cp3", "cp1", "cp2"]


def test_the_address_moves_only_if_another_host_can_take_it():
    made = held_by("cp1")
    assert made.plan()["hosts"]["cp1"]["moves_endpoint"]
    made.facts["cp2"]["endpoint_pods"] = made.facts["cp3"]["endpoint_pods"] = []
    assert not made.plan()["hosts"]["cp1"]["moves_endpoint"]


def test_an_anycast_address_is_not_moved():
    made = held_by("cp1")
    made.facts["cp2"]["addresses"].append(made.facts["cp1"]["addresses"][-1])
    assert not made.plan()["hosts"]["cp1"]["moves_endpoint"]


def test_a_new_control_plane_gets_the_files_of_its_peers():
    made = held_by("cp1")
    reset("cp3")(made)
    plan = made.plan()
    assert plan["file_sources"] == ["cp1", "cp2"]
    assert [host for host, one in plan["hosts"].items() if "quorum_copy_files" in one["groups"]] == ["cp3"]

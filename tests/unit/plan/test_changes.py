# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which hosts of a running cluster have to change, and which are left alone."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed, world


def change(made: World) -> dict[str, str]:
    """The hosts whose running configuration must change."""
    return {host: one["action"] for host, one in made.plan()["hosts"].items() if one["action"] != "none"}


def test_settings_of_the_control_plane_change_every_one_of_them_and_no_worker() -> None:
    made = deployed().set("kube_scheduler_extra_args", [{"name": "v", "value": "3"}])
    assert change(made) == dict.fromkeys(("cp1", "cp2", "cp3"), "change_control_plane")
    for host in ("cp2", "cp3"):
        made.facts[host]["configuration"]["components"]["kube-scheduler"].append("--v=3")
    assert change(made) == {"cp1": "change_control_plane"}


def test_one_worker_tries_new_kubelet_settings_unless_a_control_plane_is_broken() -> None:
    assert deployed().set("kube_scheduler_extra_args", [{"name": "v", "value": "3"}]).plan()["kubelet_canary"] == []
    made = deployed().set("kube_kubelet_config", {"maxPods": 50})
    assert made.plan()["kubelet_canary"] == ["w1"]
    made.facts["cp3"]["cluster"]["api_ready"] = False
    assert made.plan()["kubelet_canary"] == []


def test_the_configuration_is_stored_when_every_host_is_done() -> None:
    made = deployed().set("kube_scheduler_extra_args", [{"name": "v", "value": "3"}])
    for host in ("cp1", "cp2", "cp3"):
        made.facts[host]["configuration"]["components"]["kube-scheduler"].append("--v=3")
    assert change(made) == {"cp1": "change_control_plane"}
    for cluster in clusters(made):
        cluster["cluster_configuration"]["scheduler"] = {"extraArgs": [{"name": "v", "value": "3"}]}
    assert change(made) == {}


def test_a_lost_etcd_member_is_replaced_before_any_other_restarts() -> None:
    made = deployed().set("kube_scheduler_extra_args", [{"name": "v", "value": "3"}])
    made.facts["cp2"].update(cluster=None)
    made.facts["cp2"]["kubeadm"].update(state="none", role=None)
    assert change(made) == {"cp2": "join_control_plane"}
    assert made.plan()["postponed"] == ["cp1", "cp3"]
    assert "quorum_replaced" in made.plan()["hosts"]["cp2"]["groups"]
    for cluster in clusters(made):
        cluster["etcd"]["members"].pop(1)
    assert "quorum_replaced" not in str(made.plan()["hosts"])
    assert change(made) == {"cp1": "change_control_plane", "cp2": "join_control_plane", "cp3": "change_control_plane"}
    assert made.plan()["postponed"] == []


def test_a_new_san_changes_every_control_plane() -> None:
    made = deployed().set("kube_cert_extra_sans", ["new.example.com"])
    assert set(change(made)) == {"cp1", "cp2", "cp3"}


def test_api_servers_follow_the_members_of_external_etcd() -> None:
    made = deployed(external_etcd())
    assert change(made) == {}
    made.group("etcd", "etcd1", "etcd2", "etcd4")
    address = made.plan()["etcd"]["members"][2]["address"]
    assert change(made) == dict.fromkeys(made.inventory.control_planes, "change_control_plane")
    external = next(one["etcd"]["external"] for one in made.plan()["configuration"] if "etcd" in one)
    assert external["endpoints"][2] == f"https://{address}:2379"


def test_api_servers_are_left_alone_as_long_as_a_members_address_is_not_known() -> None:
    made = deployed(external_etcd())
    made.group("etcd", "etcd1", "etcd2", "etcd3", "etcd4")
    made.unset("ansible_host", "etcd4")
    del made.facts["etcd4"]
    assert made.plan()["etcd"]["members"][3]["address"] == ""
    assert change(made) == {}


def test_a_setting_of_the_kubelets_changes_every_node() -> None:
    made = deployed().set("kube_kubelet_config", {"maxPods": 50})
    assert change(made) == {
        **dict.fromkeys(("cp1", "cp2", "cp3"), "change_control_plane"),
        **dict.fromkeys(("w1", "w2"), "change_worker"),
    }


def test_a_flag_of_one_hosts_kubelet_changes_that_host_alone() -> None:
    made = deployed().set("kube_kubelet_extra_args", [{"name": "v", "value": "4"}], "w1")
    assert change(made) == {"w1": "change_worker"}
    made.facts["w1"]["configuration"]["kubelet_flags"].append("--v=4")
    assert change(made) == {}
    assert change(made.unset("kube_kubelet_extra_args", "w1")) == {"w1": "change_worker"}


def test_kube_proxy_is_changed_on_the_delegate_host() -> None:
    assert change(deployed().set("kube_proxy_mode", "nftables")) == {"cp1": "change_control_plane"}


def test_nothing_is_changed_while_the_stored_configuration_is_unknown() -> None:
    made = deployed().set("kube_kubelet_config", {"maxPods": 50})
    for cluster in clusters(made):
        cluster["kubelet_configuration"] = None
    assert change(made) == {}


def test_a_skipped_worker_is_left_alone() -> None:
    made = deployed().set("kube_kubelet_config", {"maxPods": 50})
    made.facts.pop("w1")
    assert "w1" not in change(made)


def test_etcd_hosts_are_selected_if_snapshots_are_enabled_or_still_scheduled() -> None:
    beside = external_etcd().set("kube_etcd_snapshot_schedule", "")
    assert beside.plan()["etcd"]["snapshot_hosts"] == []
    beside.facts["etcd2"]["snapshot_timer"] = True
    beside.facts["w1"]["snapshot_timer"] = True
    assert beside.plan()["etcd"]["snapshot_hosts"] == ["etcd2"]
    beside.set("kube_etcd_snapshot_schedule", "hourly")
    assert beside.plan()["etcd"]["snapshot_hosts"] == ["etcd1", "etcd2", "etcd3"]
    stacked = world().set("kube_etcd_snapshot_schedule", "hourly")
    assert stacked.plan()["etcd"]["snapshot_hosts"] == ["cp1", "cp2", "cp3"]
    del stacked.facts["cp2"]
    assert stacked.plan()["etcd"]["snapshot_hosts"] == ["cp1", "cp3"]

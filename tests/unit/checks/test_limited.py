"""Runs with --limit, which gather facts from only some hosts."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import BUILD, MAINTAIN
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.reachability import limited_to_workers, unreachable
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, clusters, deployed, world


def skipped(made: World, host: str) -> World:
    """Only the host's name is known, and no facts were gathered."""
    del made.facts[host]
    return made.set("ansible_host", f"{host}.example.com", host)


def with_a_new_load_balancer() -> World:
    """The cluster's certificates have the addresses of the others."""
    return deployed().group("load_balancer", "lb1", "lb2", "lb3").set("kube_api_vip", "10.0.0.100")


def test_skipped_nodes_are_not_waited_for() -> None:
    names = [node["name"] for node in skipped(deployed(), "w2").plan()["nodes"]]
    assert names == ["cp1", "cp2", "cp3", "w1"]


@pytest.mark.parametrize(
    ("made", "host"),
    [(with_a_new_load_balancer(), "lb3"), (deployed(), "cp3"), (deployed(external_etcd()), "etcd1")],
    ids=lambda value: "",
)
def test_a_host_that_others_are_configured_with_needs_a_known_address(made: World, host: str) -> None:
    lines = [line for line in skipped(made, host).check().lines if line.startswith("E")]
    assert lines == [
        f"E0210 {host} node address: cannot be determined: its facts were not gathered. "
        "Fix: set kube_node_ip to the address at which other nodes reach it."
    ]


def test_no_other_host_needs_the_address_of_a_worker() -> None:
    assert not [line for line in skipped(deployed(), "w2").check().lines if line.startswith("E")]


def test_a_control_plane_that_is_dead_may_be_removed_though_its_address_is_not_known() -> None:
    made = skipped(deployed(), "cp3")
    made.purpose = MAINTAIN
    assert not [line for line in made.check().lines if line.startswith("E")]


@pytest.mark.parametrize(("purpose", "refused"), [(BUILD, True), (MAINTAIN, False)])
def test_workers_that_lost_all_control_planes_wait_for_a_restore_and_not_for_a_new_cluster(
    purpose: str, refused: bool
) -> None:
    made = world()
    made.facts["w1"]["kubeadm"].update(state="complete", role="worker", ca_sha256="sha256:" + "a" * 64)
    made.purpose = purpose
    assert bool([line for line in made.check().lines if line.startswith("E1007 w1")]) is refused


def test_a_load_balancer_with_a_declared_address_may_be_skipped() -> None:
    made = deployed(behind_a_vip())
    del made.facts["lb2"]
    assert not [line for line in made.check().lines if line.startswith("E")]


@pytest.mark.parametrize(("kubelet", "errors"), [("1.36.4", []), ("1.33.4", ["E0513"])])
def test_an_upgrade_continues_without_a_dead_worker_if_the_version_skew_allows_it(kubelet, errors):
    made = upgrading()
    unreachable("w2")(made)
    next(clusters(made))["nodes"][4].update(ready=False, version=f"v{kubelet}")
    assert [finding.code for finding in made.check().errors] == errors


def test_a_backup_continues_without_a_dead_control_plane():
    made = deployed()
    unreachable("cp3")(made)
    made.purpose = MAINTAIN
    assert [finding.code for finding in made.check().findings] == ["W1011"]


def test_limit_relabels_and_waits_for_its_own_nodes_only():
    made = deployed().set("kube_node_labels", {"rack": "a"})
    limited_to_workers(made)
    plan = made.plan()
    assert [node["name"] for node in plan["nodes"]] == ["w1", "w2"]
    assert [node["name"] for node in plan["left_to_hand_over"]["nodes"]] == ["w1", "w2"]


@pytest.mark.parametrize(
    ("name", "value", "action"),
    [
        ("kube_kubelet_extra_args", [{"name": "v", "value": "2"}], "change_worker"),
        ("kube_kubelet_config", {"maxPods": 50}, "none"),
    ],
)
def test_limit_changes_a_kubelets_flags_but_not_what_a_control_plane_has_to_store(name, value, action):
    made = deployed().set(name, value)
    limited_to_workers(made)
    assert made.plan()["hosts"]["w1"]["action"] == action

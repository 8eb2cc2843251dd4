# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A node keeps the name and the role that it joined with, until remove_node.yml removes it under them."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import (
    HostAction,
    Run,
    SetVariable,
    routes_of,
)
from ansible_collections.quorum.kubernetes.plugins.modules.kube_removal import next_steps
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import controller_action
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    both,
    cloned,
    fact,
    grouped,
    joins,
    moved,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors, run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    OTHER_CA,
    Change,
    World,
    clusters,
    deployed,
    world,
)

PROMOTED = grouped("kube_control_plane", "cp1", "cp2", "cp3", "w2")
DEMOTED = both(grouped("kube_control_plane", "cp1", "cp2"), grouped("kube_node", "w1", "w2", "cp3"))


def cluster(*changes: Change, control_planes: int = 3) -> World:
    made = deployed(world(control_planes))
    for node in next(clusters(made))["nodes"]:
        node.update(internal_ip=made.address(node["name"]), roles=["control-plane"] if node["taints"] else [])
    both(*changes)(made)
    return made


def alias(old: str, new: str) -> Change:
    return lambda made: made.rename(old, new)


def down(host: str) -> Change:
    return lambda made: (made.facts.pop(host), made.unreachable.add(host))


def planned(made: World, operation: str) -> Any:
    accepted = run(made, operation)
    assert not accepted.errors, accepted.lines
    return report.plan(made.context, accepted)


def removal(made: World, host: str) -> Any:
    return planned(made.set("kube_remove_hosts", host), "remove_node")


def first_advice(made: World, operation: str = "build") -> tuple[str, str, tuple[Any, ...]]:
    (finding,) = run(made, operation).errors
    return finding.code, finding.host, routes_of(finding.fix)[0].steps


@pytest.mark.parametrize("host", ["cp1", "cp3", "w1"])
def test_another_inventory_name_changes_nothing_else_in_the_plan(host: str) -> None:
    before, after = (planned(made, "build") for made in (cluster(), cluster(alias(host, "other"))))
    assert after["hosts"]["other"]["node_name"] == host
    assert repr(after).replace("'other'", repr(host)) == repr(before)


def test_another_inventory_name_of_a_node_with_the_vip_adds_no_san() -> None:
    made = deployed(world().group("load_balancer", "cp1", "cp2").set("kube_api_vip", "10.0.0.100"))
    before = made.plan()["api_server_sans"]
    assert made.rename("cp1", "other").plan()["api_server_sans"] == before


def test_a_rotation_issues_certificates_for_the_planned_names(monkeypatch: pytest.MonkeyPatch) -> None:
    made = cluster(alias("w1", "other"))
    monkeypatch.setattr(controller_action, "read_inventory", lambda _action, _variables: made.inventory)
    inventory = controller_action.planned_inventory(None, {"quorum_plan": planned(made, "rotate")})
    assert inventory.node_name("other") == "w1"


def test_another_host_name_changes_nothing() -> None:
    assert planned(cluster(fact("cp1", "hostname", "dhcp-7")), "build") == planned(cluster(), "build")


def test_a_node_that_rejoins_keeps_its_name() -> None:
    made = cluster(fact("w1", "kubeadm", "state", "partial"), alias("w1", "other"))
    host = planned(made, "build")["hosts"]["other"]
    assert (host["node_name"], host["action"]) == ("w1", "join_worker")


def test_a_host_whose_node_was_deleted_joins_under_its_inventory_name() -> None:
    made = cluster(alias("w2", "other"))
    next(clusters(made))["nodes"].pop()
    assert planned(made, "build")["hosts"]["other"]["node_name"] == "other"


def test_a_reinstalled_control_plane_replaces_the_etcd_member_at_its_address() -> None:
    host = planned(cluster(reset("cp3"), alias("cp3", "other")), "build")["hosts"]["other"]
    assert (host["node_name"], host["forget_member"]) == ("cp3", True)


def test_a_new_machine_at_the_address_of_a_dead_node_gets_its_own_name() -> None:
    assert planned(cluster(reset("w1"), alias("w1", "other")), "build")["hosts"]["other"]["node_name"] == "other"


@pytest.mark.parametrize(
    ("change", "host", "role"),
    [
        (PROMOTED, "w2", "worker"),
        (DEMOTED, "cp3", "control_plane"),
        (value("kube_node_name", "other", "w1"), "w1", "worker"),
        (value("kube_node_name", "other", "cp2"), "cp2", "control_plane"),
    ],
)
def test_the_advised_removal_is_planned_for_what_the_host_joined_as(change: Change, host: str, role: str) -> None:
    made = cluster(change)
    assert first_advice(made)[1:] == (host, (Run("remove_node", {"kube_remove_hosts": host}), Run("cluster")))
    hosts = removal(made, host)["hosts"]
    assert (hosts[host]["node_name"], hosts[host]["roles"]) == (host, [role])
    assert next_steps([host], hosts) != next_steps([host], removal(cluster(), host)["hosts"])


def test_a_removal_uses_the_load_balancers_that_run() -> None:
    made = cluster(grouped("kube_control_plane", "cp1"), grouped("kube_node", "cp2", "w1", "w2"), control_planes=2)
    assert sorted(removal(made, "cp2")["load_balancer"]["hosts"]) == ["cp1", "cp2", "w1", "w2"]
    made = cluster(grouped("kube_control_plane", "cp1", "w2"), control_planes=1)
    assert removal(made, "w2")["load_balancer"]["hosts"] == []


@pytest.mark.parametrize("state", [down("cp3"), reset("cp3"), fact("cp3", "kubeadm", "state", "partial")])
def test_a_failed_or_half_removed_node_is_found_under_its_old_name(state: Change) -> None:
    made = cluster(value("kube_node_name", "other", "cp3"), state)
    assert removal(made, "cp3")["hosts"]["cp3"]["node_name"] == "cp3"


@pytest.mark.parametrize("state", [down("cp3"), reset("cp3"), fact("cp3", "kubeadm", "state", "partial")])
def test_a_failed_control_plane_does_not_become_a_worker_while_the_cluster_lists_it(state: Change) -> None:
    assert errors(cluster(DEMOTED, state), "build") == ["E1008"]


@pytest.mark.parametrize("state", [down("cp2"), reset("cp2")])
def test_a_repair_comes_before_the_removal(state: Change) -> None:
    assert first_advice(cluster(DEMOTED, state)) == ("E1008", "cp3", (HostAction.PROMOTE.of("cp3"),))


def test_the_only_control_plane_is_not_advised_to_leave() -> None:
    made = cluster(value("kube_node_name", "other", "cp1"), control_planes=1)
    assert first_advice(made) == ("E1024", "cp1", (SetVariable("kube_node_name", "cp1", "cp1"),))
    made = cluster(joins("new"), grouped("kube_control_plane", "new"), grouped("kube_node", "cp1"), control_planes=1)
    assert first_advice(made) == ("E1008", "cp1", (HostAction.PROMOTE.of("cp1"),))


def test_a_host_of_another_cluster_is_neither_removed_nor_a_clone() -> None:
    made = cluster(cloned("w1", "copy"), fact("copy", "kubeadm", "ca_sha256", OTHER_CA))
    assert errors(made.set("kube_remove_hosts", "copy"), "remove_node") == ["E1007"]


@pytest.mark.parametrize("operation", ["build", "remove_node", "upgrade", "maintenance", "rotate"])
@pytest.mark.parametrize("original", ["w1", "cp1"])
@pytest.mark.parametrize("situation", ["running", "unreachable", "unlisted", "renamed", "without --node-ip"])
def test_a_clone_is_reset_and_never_removed(operation: str, original: str, situation: str) -> None:
    made = cluster(cloned(original, "copy")).set("kube_remove_hosts", "copy")
    if situation in ("unreachable", "unlisted"):
        down(original)(made)
    if situation == "unlisted":
        for members in made.raw.groups.values():
            members[:] = [one for one in members if one != original]
    if situation == "renamed":
        made.rename(original, "other")
    if situation == "without --node-ip":
        for host in (original, "copy"):
            made.facts[host]["configuration"].update(kubelet_flags=[], components={})
    assert first_advice(made, operation) == ("E1098", "copy", (Run("reset", limit="copy"), Run("cluster")))


def test_the_clone_is_the_machine_without_the_address_whatever_the_inventory_calls_it() -> None:
    made = cluster(cloned("w1", "copy"), alias("w1", "original"), alias("copy", "w1"))
    assert first_advice(made)[:2] == ("E1098", "w1")


def test_the_administrator_names_the_original_if_nothing_else_does() -> None:
    made = cluster(cloned("w1", "copy"), alias("w1", "other"), fact("copy", "addresses", []))
    code, _host, (step,) = first_advice(made)
    assert (code, step) == ("E0204", SetVariable("kube_node_name", "w1", "other"))
    assert first_advice(made.set(step.name, step.value, step.host))[:2] == ("E1098", "copy")


def test_a_node_with_a_new_address_is_no_clone() -> None:
    made = cluster(moved("w1", "10.0.0.77"))
    assert errors(made, "build") == ["E1035"]
    assert removal(made, "w1")["hosts"]["w1"]["node_name"] == "w1"


@pytest.mark.parametrize("operation", ["build", "remove_node"])
@pytest.mark.parametrize("state", [both(), down("w1"), down("other")])
def test_a_new_host_does_not_take_the_name_of_a_joined_node(operation: str, state: Change) -> None:
    made = cluster(alias("w1", "other"), joins("w1"), state).set("kube_remove_hosts", "w1")
    assert first_advice(made, operation)[:2] == ("E0204", "w1")


def test_two_nodes_can_exchange_their_names() -> None:
    made = cluster(value("kube_node_name", "w2", "w1"), value("kube_node_name", "w1", "w2"))
    assert removal(made, "w1,w2")["hosts"]["w2"]["node_name"] == "w2"
    reset("w1")(made)
    next(clusters(made))["nodes"].pop(3)
    assert errors(made, "remove_node") == ["E0204"], "removing w1 again would delete the Node of w2"
    assert removal(made, "w2")["hosts"]["w2"]["node_name"] == "w2"


@pytest.mark.parametrize("operation", ["build", "remove_node"])
@pytest.mark.parametrize("other", ["w2", "cp3"])
def test_two_hosts_with_exchanged_addresses_are_refused(operation, other):
    made = cluster().set("kube_remove_hosts", "w1") if operation == "remove_node" else cluster()
    for part in (made.facts, made.raw.plain):
        part["w1"], part[other] = part[other], part["w1"]
    assert {(one.code, one.host) for one in run(made, operation).errors} == {("E1024", "w1"), ("E1024", other)}


def test_a_ready_node_is_not_removed_because_it_has_the_address_of_an_unreachable_host():
    made = cluster(alias("w2", "old"), down("old"))
    assert removal(made, "old")["hosts"]["old"]["node_name"] == "old"


def test_a_new_control_plane_at_the_address_of_a_dead_one_gets_the_name_that_it_asks_for():
    made = cluster(reset("cp3"), alias("cp3", "cp4"), value("kube_node_name", "cp4.example.com", "cp4"))
    (error,) = run(made, "build").errors
    assert (error.code, "kube_remove_hosts=cp4" in error.fix) == ("E1024", True)
    assert removal(made, "cp4")["hosts"]["cp4"]["node_name"] == "cp3"
    for one in clusters(made):
        one["nodes"] = [node for node in one["nodes"] if node["name"] != "cp3"]
    assert planned(made, "build")["hosts"]["cp4"]["node_name"] == "cp4.example.com"

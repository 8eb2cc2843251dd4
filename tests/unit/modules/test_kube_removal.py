"""Test kube_removal: planning removals from the plan, the nodes and the etcd members."""

from __future__ import annotations

import json
from collections.abc import Collection

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import heartbeats
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.quorum import MemberView
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts
from ansible_collections.quorum.kubernetes.plugins.modules.kube_removal import host_to_remove, next_steps, plan
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

ROLE = {"node-role.kubernetes.io/control-plane": ""}


@pytest.mark.parametrize(
    ("state", "answers", "installed"),
    [("unknown", False, False), ("none", True, False), ("partial", True, True), ("complete", True, True)],
)
def test_host_state_is_derived_from_the_plan(state: str, answers: bool, installed: bool) -> None:
    found = host_to_remove("w1", {"node_name": "n1", "node_ip": "10.0.0.9", "state": state, "roles": ["worker"]})
    assert (found.name, found.reachable, found.installed, found.control_plane) == ("n1", answers, installed, False)


def test_returns_the_removal_order_without_changes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster_facts, "readyz", lambda host, port: "")
    nodes = [node("cp1", labels=ROLE), node("cp2", labels=ROLE), node("cp3", labels=ROLE), node("w1")]
    runner = FakeRunner().on("kubectl get nodes", Result(0, json.dumps({"items": nodes})))
    runner.on("get persistentvolumes", Result(0, "{}"))
    members = [MemberView(f"id-{name}", name) for name in ("cp1", "cp2", "cp3")]
    found = {
        name: {"node_name": name, "node_ip": "", "state": "complete", "roles": roles}
        for name, roles in (("w1", ["worker"]), ("cp3", ["control_plane"]))
    }
    result = plan(["cp3", "w1"], found, Kubectl(runner), members, "6443")
    assert (result["changed"], list(result["removals"])) == (False, ["w1", "cp3"])
    assert result["removals"]["cp3"]["member"] is True


def test_unreachable_host_with_expired_lease_is_dead_even_if_ready(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    queried: list[set[str]] = []

    def expired(_kubectl: Kubectl, names: Collection[str]) -> set[str]:
        queried.append(set(names))
        return {"w1"}

    monkeypatch.setattr(heartbeats, "expired", expired)
    nodes = [node("cp1", labels=ROLE), node("w1"), node("w2"), node("w3", ready=False), node("w4")]
    runner = FakeRunner().on("kubectl get nodes", Result(0, json.dumps({"items": nodes})))
    runner.on("get persistentvolumes", Result(0, "{}"))
    states = {"w1": "unknown", "w2": "unknown", "w3": "unknown", "w4": "complete"}
    found = {
        name: {"node_name": name, "node_ip": "", "state": state, "roles": ["worker"]} for name, state in states.items()
    }
    removals = plan(list(found), found, Kubectl(runner), [], "6443")["removals"]
    assert queried == [{"w1", "w2"}], "of the others it is known"
    assert {name: removal["drain"] for name, removal in removals.items()} == {
        "w1": False,
        "w2": True,
        "w3": False,
        "w4": True,
    }


def test_next_steps_advise_wiping_an_unreachable_host() -> None:
    found = {"w1": {"state": "complete"}, "cp3": {"state": "unknown"}}
    assert next_steps(["w1"], found) == ["remove w1 from the inventory, then run cluster.yml"]
    assert next_steps(["w1", "cp3"], found)[1].startswith("wipe cp3 ")


def test_a_control_plane_that_was_just_cut_off_is_not_drained(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster_facts, "readyz", lambda host, port: "")
    monkeypatch.setattr(heartbeats, "expired", lambda _kubectl, names: set(names))
    members = [MemberView(name, name, responds=name != "cp1") for name in ("cp1", "cp2", "cp3")]
    nodes = [node(one.name, labels=ROLE) for one in members]
    runner = FakeRunner().on("kubectl get nodes", Result(0, json.dumps({"items": nodes})))
    found = {"cp1": {"node_name": "cp1", "node_ip": "", "state": "complete", "roles": ["control_plane"]}}
    removal = plan(["cp1"], found, Kubectl(runner), members, "6443")["removals"]["cp1"]
    assert [removal[step] for step in ("drain", "member", "reset", "node")] == [False, True, True, True]

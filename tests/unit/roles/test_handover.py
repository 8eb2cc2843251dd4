# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The final health check waits only for what can start, and runs after the kubeconfig is fetched."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

GATE, KUBECONFIG = "quorum.kubernetes.kube_health", "quorum.kubernetes.admin_kubeconfig"
TASKS = load(ROOT / "roles/handover/tasks/main.yml")


def option(name: str, **given: Any) -> Any:
    """An option of the health check."""
    (gate,) = (task[GATE] for task in TASKS if GATE in task)
    return render("handover", gate[name].strip("{} "), **given)


def test_the_kubeconfig_is_fetched_before_the_wait() -> None:
    assert [name for task in TASKS for name in task if name in (GATE, KUBECONFIG)] == [KUBECONFIG, GATE]


@pytest.mark.parametrize(("configuration", "waits"), [({}, True), ({"dns": {"disabled": True}}, False)])
def test_coredns_is_waited_for_unless_it_is_turned_off(configuration: dict[str, Any], waits: bool) -> None:
    given = {"kube_cluster_configuration": configuration, "kube_version": "1.37.1", "kube_kubeconfig_path": "/k"}
    assert option("coredns", **given) is waits
    assert len(render("handover", "__handover_summary.next", **given)) == (1 if waits else 2)


@pytest.mark.parametrize(("left", "names"), [({"changed": []}, []), ({"changed": ["w1", "w9"]}, ["w1"]), ({}, ["w1"])])
def test_new_heartbeats_are_needed_of_reached_nodes_that_may_have_changed(left: Any, names: list[str]) -> None:
    assert option("nodes_changed", quorum_plan={"nodes": [{"name": "w1"}], "left_to_hand_over": left}) == names


CILIUM = "kube-system/cilium"


@pytest.mark.parametrize(
    ("planned", "restored", "expected"),
    [("", None, ""), (CILIUM, None, CILIUM), ("", CILIUM, CILIUM), (CILIUM, "", "")],
)
def test_an_unmanaged_cni_plugin_weakens_no_gate(planned: str, restored: str | None, expected: str) -> None:
    plan = {"nodes": [{"name": "w1"}], "has_pod_network": bool(planned), "cni_daemon_set": planned}
    given: dict[str, Any] = {"kube_network_plugin": "none", "quorum_plan": plan}
    if restored is not None:
        given["__restore_reconciled"] = {"cni_daemon_set": restored}
    (verify,) = load(ROOT / "roles/restore/tasks/verify.yml")
    gates = {name: option(name, **given) for name in ("nodes_ready", "nodes_changed", "coredns", "kube_proxy")}
    gates["addons"] = render("addons", "addons_wait", **given)
    gates["canary"] = render("cluster_dns", "cluster_dns_canary", **given)
    gates["restore"] = render("restore", verify["vars"]["__restore_nodes"].strip("{} "), **given)
    assert [name for name, is_on in gates.items() if bool(is_on) != bool(expected)] == []
    assert option("daemon_set", **given) == expected


@pytest.mark.parametrize(
    ("left", "verify", "expected"),
    [({"changed": []}, True, True), ({"changed": []}, "false", False), ({}, True, False)],
)
def test_each_build_verifies_pod_traffic(left: Any, verify: object, expected: bool) -> None:
    assert option("pod_traffic", quorum_plan={"left_to_hand_over": left}, handover_verify_traffic=verify) is expected

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which restored Node objects are deleted, and which nodes have a bridge in another pod CIDR."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import progress
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.tcp import REFUSED
from ansible_collections.quorum.kubernetes.plugins.modules import restore_nodes
from ansible_collections.quorum.kubernetes.tests.unit.fakes import objects
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of, listing


def node(address: str = "", cidr: str = "") -> Any:
    return {"spec": {"podCIDR": cidr}, "status": {"addresses": [{"type": "InternalIP", "address": address}]}}


def test_only_other_nodes_without_a_kubelet_of_their_own_are_deleted() -> None:
    addresses = {"down": "10.0.0.1", "running": "10.0.0.2", "gone": "10.0.0.3", "renamed": "10.0.0.4", "virtual": ""}
    nodes = {name: node(address) for name, address in addresses.items()}

    def connect(address: str, _port: int) -> str:
        return "" if address in ("10.0.0.2", "10.0.0.4") else REFUSED

    assert restore_nodes.departed(nodes, {"down": ["10.0.0.1"], "new": ["10.0.0.4"]}, connect) == ["gone", "renamed"]


@pytest.mark.parametrize(
    ("cidr", "bridge", "is_stale"),
    [
        ("10.244.1.0/24", ["10.244.2.1"], True),
        ("10.244.1.0/24", ["fd00::1", "10.244.1.1"], False),
        ("10.244.1.0/24", [], False),
        ("", ["10.244.2.1"], False),
    ],
)
def test_a_bridge_is_stale_outside_the_pod_cidr(cidr: str, bridge: list[str], is_stale: bool) -> None:
    assert restore_nodes.has_stale_bridge(node(cidr=cidr), bridge) is is_stale


def test_a_pod_cidr_is_awaited_only_if_the_cluster_allocates_them() -> None:
    assert restore_nodes.unregistered(["cp2"], {"cp1": node(), "cp2": node()}) == []
    assert (
        len(restore_nodes.unregistered(["cp1", "cp2", "cp3"], {"cp1": node(cidr="10.244.0.0/24"), "cp2": node()})) == 2
    )


def test_only_a_node_that_has_moved_gets_new_addresses() -> None:
    assert restore_nodes.new_addresses(node("10.0.0.1"), ["10.1.0.1"]) == node("10.1.0.1")["status"]["addresses"]
    assert restore_nodes.new_addresses(node("10.0.0.1"), ["fd00::1", "10.0.0.1"]) == []
    assert restore_nodes.new_addresses(node("10.0.0.1"), []) == []


@pytest.mark.parametrize(
    ("answer", "deleted"), [(Result(0), 499), (Result(1, "", 'failed calling webhook "w": connection refused'), 0)]
)
def test_neither_many_nodes_nor_a_webhook_stop_a_restore(
    answer: Result, deleted: int, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(restore_nodes, "release_renewals", lambda _kubectl: [])
    monkeypatch.setattr(progress, "DIRECTORY", str(tmp_path))
    nodes = ({**node("10.0.0.1"), "kind": "Node", "metadata": {"name": f"n{number}"}} for number in range(500))
    runner = FakeRunner().on("get", listing(*nodes)).on("delete", answer).on("patch", answer)
    params = restore_nodes.Params(nodes={"n0": ["10.1.0.1"]}, restarted=[], bridges={}, timeout=0)
    result: Any = restore_nodes.run(params, kubectl_of(runner), False, lambda _address, _port: REFUSED)
    assert len(result["deleted"]) == deleted
    assert max(map(len, [*runner.lines(), *result.get("warnings", ())])) < 500


def test_the_cni_plugin_of_the_restored_cluster_is_returned() -> None:
    cilium = {"metadata": {"name": "cilium", "namespace": "kube-system"}, "status": {"desiredNumberScheduled": 1}}
    runner = FakeRunner().on("get nodes", listing())
    params: Any = {"nodes": {}, "restarted": [], "bridges": {}, "timeout": 0}
    assert "cni_daemon_set" not in restore_nodes.run(params, kubectl_of(runner), check_mode=True)
    runner.on("/apis/apps/v1/daemonsets", Result(0, json.dumps({"items": [cilium]})))
    assert restore_nodes.run(params, kubectl_of(runner), check_mode=True)["cni_daemon_set"] == "kube-system/cilium"


@pytest.mark.parametrize(
    ("mark", "spec"),
    [
        ("run 1f", {"taints": None, "unschedulable": None}),
        ("maintenance 1f", {"taints": None}),
        ("", {"taints": None}),
    ],
)
def test_only_the_cordon_and_taint_of_a_run_are_removed(mark, spec):
    taints = [{"key": "quorum.kubernetes/pending-drain", "effect": "PreferNoSchedule"}]
    cordoned = objects.node("w1", unschedulable=True, taints=taints, annotations={"quorum.kubernetes/cordoned": mark})
    runner = FakeRunner().on("get", listing(cordoned, objects.node("w2"))).on("patch")
    params = {"nodes": {"w1": [], "w2": []}, "restarted": [], "bridges": {}, "timeout": 0}
    assert restore_nodes.run(params, kubectl_of(runner), check_mode=False)["changed"]
    first, *more = (json.loads(call.stdin) for call in runner.calls if "patch node" in call.line)
    unmarked = {"metadata": {"annotations": {"quorum.kubernetes/cordoned": None}}}
    assert (first["spec"], more) == (spec, [unmarked] if "unschedulable" in spec else [])

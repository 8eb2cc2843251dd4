# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_node: patching only the nodes that differ."""

from __future__ import annotations

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kube_node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items, node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def converge(runner: FakeRunner, kubeconfig: Path, check: bool = False, *desired: dict[str, Any]) -> dict[str, Any]:
    module = SimpleNamespace(params={"nodes": list(desired), "kubeconfig": str(kubeconfig)}, check_mode=check)
    return kube_node.converge(module, kubectl_of(runner))


def test_all_nodes_are_read_once_and_only_changed_ones_written(tmp_path: Path) -> None:
    runner = FakeRunner().on("get nodes", items(node("a"), node("b"))).on("patch")
    result = converge(runner, tmp_path, False, {"name": "a", "labels": {"x": "1"}}, {"name": "b"})
    assert result["changed_nodes"] == ["a"]
    assert result["diff"] == {"before": "", "after": "a label x=1\n"}
    assert len(runner.calls) == 2 and "patch node a --type=merge" in runner.lines()[1]


def test_patch_is_recomputed_after_a_conflict(tmp_path: Path) -> None:
    conflict = Result(1, "", "Error from server (Conflict): the object has been modified")
    runner = FakeRunner().on("get nodes", items(node("a"))).on("patch", conflict, Result(0))
    runner.on("get node a", Result(0, json.dumps(node("a"))))
    assert converge(runner, tmp_path, False, {"name": "a", "labels": {"x": "1"}})["changed"]
    assert len([line for line in runner.lines() if " patch " in line]) == 2


def test_an_absent_node_is_an_error_and_in_check_mode_a_change(tmp_path: Path) -> None:
    runner = FakeRunner().on("get nodes", items())
    with pytest.raises(QuorumError, match=r"E2222 node not found in the cluster: a"):
        converge(runner, tmp_path, False, {"name": "a"})
    assert converge(runner, tmp_path, True, {"name": "a"})["changed_nodes"] == ["a"]
    assert converge(FakeRunner(), tmp_path / "none", True, {"name": "a"})["changed"]

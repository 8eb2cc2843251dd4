# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kube-proxy in unusual states. The tests of the module kubeadm_config cover rollouts and rollbacks."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import canary
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import rollout
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import kube_proxy
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.kube_proxy import KubeProxy
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.tests.unit.fakes import workloads
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED, owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of


def change(root: Path, daemon_set: Result) -> FakeRunner:
    """Change kube-proxy, whose DaemonSet is this answer."""
    runner, clock = FakeRunner().on("get configmap", Result(0, "{}")).on("get daemonset", daemon_set), FakeClock()
    KubeProxy(kubectl_of(runner.on("patch")), Journal(Disk(str(root))), 9, clock.sleep, clock).change({"a": "b"})
    return runner


def test_without_a_daemon_set_only_the_config_map_changes(tmp_path: Path) -> None:
    runner = change(tmp_path, Result(1, "", "Error from server (NotFound)"))
    assert [call.stdin for call in runner.calls if "patch" in call.argv] == ['{"data": {"a": "b"}}']


def test_a_failed_rollback_is_left_to_the_next_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_unused: object, **_more: object) -> None:
        raise QuorumError("E2761", "crashes")

    monkeypatch.setattr(canary.Canary, "run", fail)
    monkeypatch.setattr(rollout, "await_rollout", fail)
    with pytest.raises(QuorumError, match="E2579"):
        change(tmp_path, Result(0, json.dumps({"spec": {"template": {"metadata": {}}}})))
    assert Journal(Disk(str(tmp_path))).unverified() == ["kube-proxy"]


def test_nothing_changes_if_new_pods_would_be_rejected(tmp_path: Path) -> None:
    live = Result(0, json.dumps({**workloads.daemon_set("v1"), "status": {"numberAvailable": 1}}))
    runner, clock = FakeRunner().on("get", live).on("create", Result(1, "", DENIED)), FakeClock()
    with pytest.raises(QuorumError, match="E2507"):
        KubeProxy(kubectl_of(runner), Journal(Disk(str(tmp_path))), 9, clock.sleep, clock).change({"a": "b"})
    assert not [call for call in runner.calls if "patch" in call.argv]


@pytest.mark.parametrize("kind", ["daemonset", "configmap"])
def test_an_owned_kube_proxy_keeps_its_settings_and_stops_an_endpoint_move(kind: str) -> None:
    kubectl = kubectl_of(FakeRunner().on("get", Result(0, "{}")).on(f"get {kind}", Result(0, json.dumps(owned({})))))
    assert not kube_proxy.may_change(kubectl, ['+ mode: "ipvs"'])
    move = kubeconfigs.differences({"kube-proxy": "https://old:6443"}, {"controlPlaneEndpoint": "new:6443"})
    with pytest.raises(QuorumError, match="E2770"):
        kube_proxy.may_change(kubectl, move["kube-proxy"])

"""Test kube_upgrade_plan: the upgrade plan, and refusing forbidden evictions."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import removed_apis
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade
from ansible_collections.quorum.kubernetes.plugins.modules.kube_upgrade_plan import plan, run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget, node, pod
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

Json = dict[str, Any]
EMPTY_HOST = Disk("/nonexistent")


def kubectl(workload: Json, configuration: str = "kubernetesVersion: v1.36.3\n") -> Kubectl:
    """Return a cluster of one control plane and two workers at 1.36.3 with this pod on every node."""
    nodes = [node("cp1", version="v1.36.3", labels={"node-role.kubernetes.io/control-plane": ""})]
    nodes += [node(name, version="v1.36.3") for name in ("w1", "w2")]
    deployment = {
        "kind": "Deployment",
        "metadata": {"name": "coredns"},
        "spec": {"template": {"spec": {"containers": [{"image": "registry.k8s.io/coredns/coredns:v1.14.2"}]}}},
    }
    config = {"data": {"ClusterConfiguration": configuration}}
    pods = [{**workload, "spec": {"nodeName": one["metadata"]["name"]}} for one in nodes]
    budgets = [budget("web", {"matchLabels": {"app": "web"}})]
    return Kubectl(
        FakeRunner()
        .on("get daemonset", Result(1, "", "(NotFound)"))
        .on("get deployment", Result(1, "", "(NotFound)"))
        .on("create", Result(1, "", DENIED))
        .on("get replicasets", Result(1, "", "(NotFound)"))
        .on("kubectl get pods", Result(0, '{"items": []}'))
        .on("kubectl get nodes", Result(0, json.dumps({"items": nodes})))
        .on("kubectl get deployments.apps,daemonsets.apps", Result(0, json.dumps({"items": [deployment]})))
        .on("kubectl get configmap kubeadm-config", Result(0, json.dumps(config)))
        .on("kubectl get --raw", Result(0, json.dumps({"items": pods})))
        .on(
            "kubectl get --raw /apis/policy/v1/poddisruptionbudgets?limit=500",
            Result(0, json.dumps({"items": budgets})),
        )
    )


def params() -> Json:
    """Return the module's parameters."""
    return {
        "version": "1.37.1",
        "images": ["registry.k8s.io/coredns/coredns:v1.14.6"],
        "hosts": {"cp1": "cp1", "w1": "w1", "w2": "w2"},
        "control_planes": [],
        "batch": "1",
        "trial": False,
        "refuse_removed_apis": False,
        "emulated": "",
        "downgrade": False,
        "disabled_addons": [],
        "ignore_preflight_errors": [],
        "empty_dir": True,
        "allow_downtime": False,
        "unmanaged": False,
    }


def test_complete_plan() -> None:
    result = plan(params(), kubectl(pod("web", labels={"app": "web"})), EMPTY_HOST)
    assert (result["changed"], [one["kind"] for one in result["hosts"].values()]) == (
        False,
        ["control_plane", "worker", "worker"],
    )
    assert result["lines"][:2] == ["blocked: cannot drain cp1, w1, w2", "cp1  kubelet 1.36.3 -> 1.37.1"]
    assert "w1   drain is currently blocked by default/web: blocked by PodDisruptionBudget default/web" in "\n".join(
        result["lines"]
    )
    assert result["lines"][-2:] == ["cluster  coredns 1.14.2 -> 1.14.6", "cluster  estimated duration: 4 minutes"]


@pytest.mark.parametrize(
    ("given", "control_planes", "batches"),
    [([], ["cp1"], [["w1"], ["w2"]]), (["w2"], ["w2"], [["cp1"], ["w1"]])],
)
def test_the_inventory_overrides_a_wrong_control_plane_label(given, control_planes, batches) -> None:
    result = plan({**params(), "control_planes": given}, kubectl(pod("web")), EMPTY_HOST)
    assert (result["control_planes"], result["batches"]) == (control_planes, batches)


def test_forbidden_evictions_are_reported_for_all_hosts() -> None:
    with pytest.raises(QuorumError, match=r"E2551 .*: cp1: default/alone.*; w1: default/alone"):
        plan(params(), kubectl(pod("alone", controller="")), EMPTY_HOST)


def test_missing_cluster_configuration_is_an_error() -> None:
    with pytest.raises(QuorumError, match="E2550"):
        plan(params(), kubectl(pod("web"), configuration=""), EMPTY_HOST)


def test_a_rejected_job_stops_the_plan() -> None:
    with pytest.raises(QuorumError, match=r"E2507 .*CreateJob"):
        plan({**params(), "images": ["registry.k8s.io/pause:3.10"]}, kubectl(pod("web")), EMPTY_HOST)


def test_a_skipped_addon_is_named_without_a_new_version() -> None:
    lines = plan({**params(), "disabled_addons": ["dns"]}, kubectl(pod("web")), EMPTY_HOST)["lines"]
    assert [line for line in lines if "coredns" in line] == ["cluster  coredns is not upgraded, because it is disabled"]


@pytest.mark.parametrize(("disabled", "kind"), [([], "control_plane"), (["proxy"], "done")])
def test_an_old_kube_proxy_needs_a_step_unless_it_is_disabled(
    monkeypatch: pytest.MonkeyPatch, disabled: list[str], kind: str
) -> None:
    monkeypatch.setattr(upgrade.cluster_facts, "proxy_image", lambda _kubectl: "kube-proxy:v1.35.0")
    monkeypatch.setattr(upgrade.config_facts, "stored", lambda _kubectl: upgrade.Configuration(proxy={"mode": "ipvs"}))
    result = plan({**params(), "version": "1.36.3", "disabled_addons": disabled}, kubectl(pod("web")), EMPTY_HOST)
    assert result["hosts"]["cp1"]["kind"] == kind


@pytest.mark.parametrize(
    ("downgrade", "tag", "disabled"), [(True, "v1.14.1", ["dns"]), (True, "v1.14.6", []), (False, "v1.14.1", [])]
)
def test_a_downgrade_keeps_a_newer_coredns(downgrade: bool, tag: str, disabled: list[str]) -> None:
    result = plan({**params(), "downgrade": downgrade, "images": [f"coredns:{tag}"]}, kubectl(pod("web")), EMPTY_HOST)
    assert result["disabled_addons"] == disabled
    assert any("coredns 1.14.2 ->" in line for line in result["lines"]) != bool(disabled)


@pytest.mark.parametrize("trial", [False, True])
def test_removed_apis_of_all_api_servers_are_reported(trial: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    metric = 'apiserver_requested_deprecated_apis{group="a",removed_release="1.37",resource="b",version="v1"} 1'
    answers = {"cp1": Result(0, ""), "cp2": Result(1, "", "refused"), "cp3": Result(0, metric)}
    clients = {f"https://{name}": Kubectl(FakeRunner().on("/metrics", answer)) for name, answer in answers.items()}
    clients[""], warnings = kubectl(pod("web")), []
    pods = [
        {"metadata": {"annotations": {removed_apis.ENDPOINT: name}}, "spec": {"nodeName": name}} for name in answers
    ]
    monkeypatch.setattr(clients[""], "pods", lambda *_arguments: pods)
    monkeypatch.setattr(removed_apis, "warn", warnings.append)
    *others, used, unknown = run({**params(), "trial": trial}, clients.__getitem__, EMPTY_HOST)["lines"]
    assert used.endswith("1.37: a/v1/b")
    assert "cp2 is unknown" in unknown
    assert bool(others) != trial
    assert [warning[:5] for warning in warnings] == ["W2568"]


@pytest.mark.parametrize(
    ("removed_in", "last", "is_refused"), [("1.37", "", True), ("1.38", "", False), ("1.38", "1.38.0", True)]
)
def test_an_api_that_any_step_removes_stops_the_upgrade(
    removed_in: str, last: str, is_refused: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    metric = f'apiserver_requested_deprecated_apis{{removed_release="{removed_in}",resource="b",version="v1"}} 1'
    clients = {"": kubectl(pod("web")), "https://cp1": Kubectl(FakeRunner().on("/metrics", Result(0, metric)))}
    pods = [{"metadata": {"annotations": {removed_apis.ENDPOINT: "cp1"}}, "spec": {"nodeName": "cp1"}}]
    monkeypatch.setattr(clients[""], "pods", lambda *_arguments: pods)
    route = {"last": last, "keep_kubelets": [], "unfinished": []} if last else {}
    given = {**params(), "refuse_removed_apis": True, "route": route}
    if is_refused:
        with pytest.raises(QuorumError, match=r"E2569 .*v1/b.*kube_allow_removed_apis"):
            run(given, clients.__getitem__, EMPTY_HOST)
    else:
        assert run(given, clients.__getitem__, EMPTY_HOST)["control_planes"] == ["cp1"]


@pytest.mark.parametrize(("emulated", "kind"), [("1.35", "control_plane"), ("", "done")])
def test_a_commit_includes_a_host_that_only_emulates(emulated: str, kind: str, monkeypatch: pytest.MonkeyPatch) -> None:
    container = {"image": "kube-scheduler:v1.36.3", "command": ["kube-scheduler", "--emulated-version=1.35"]}
    spec, client = {"nodeName": "cp1", "containers": [container]}, kubectl(pod("web"))
    pods = [{"metadata": {"labels": {"component": "kube-scheduler"}}, "spec": spec}]
    monkeypatch.setattr(client, "pods", lambda *_arguments: pods)
    result = plan({**params(), "version": "1.36.3", "emulated": emulated}, client, EMPTY_HOST)
    assert result["hosts"]["cp1"]["kind"] == kind


@pytest.mark.parametrize(("version", "count"), [("1.37.1", 1), ("1.36.3", 0)])
def test_the_downtime_of_a_single_control_plane_is_named_if_it_is_upgraded(version, count):
    lines = plan({**params(), "version": version}, kubectl(pod("web")), EMPTY_HOST)["lines"]
    assert sum("downtime: the API" in line for line in lines) == count

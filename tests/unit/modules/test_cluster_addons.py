# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test cluster_addons: installing and pruning add-ons, and skipping unmanaged ones."""

from __future__ import annotations

import hashlib
import json
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import addons, charts
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.transaction import Transaction
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.objects import reference
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import cluster_addons
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items, node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import MARKS, listing, owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of, read_yaml
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import Cluster, config_map, daemon_set

NOT_FOUND = Result(1, "", 'Error from server (NotFound): configmaps "x" not found')
NO_DIFF = Result(0)
METRICS_PATH = "/apis/metrics.k8s.io/v1beta1/nodes"


def resource(kind: str, name: str, **more: Any) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "kube-system"}, **more}


def whole_manifest(argv: list[str], _stdin: str | None) -> Result:
    """Fake `kubectl kustomize` without patches."""
    return Result(0, Path(argv[-1], "manifest.yaml").read_text(encoding="utf-8"))


ROLE = {"apiVersion": "v1", "kind": "ClusterRole", "metadata": {"name": "system:metrics"}}
METRICS = {
    "objects": [ROLE, resource("Deployment", "metrics")],
    "signs": ["apiservices/metrics"],
    "measures": METRICS_PATH,
    "webhook": resource("Issuer", "tried"),
}
STORAGE = {"objects": [resource("ConfigMap", "storage"), resource("CustomResourceDefinition", "disks")]}


def recorded(**selected: dict[str, Any]) -> Result:
    """Return kubectl's output for the record of a cluster that has these add-ons."""
    found = {name: [reference(item) for item in one["objects"]] for name, one in selected.items()}
    return Result(0, json.dumps(addons.record_of(found)))


def ds_status(nodes: int) -> dict[str, int]:
    """Return the status of a DaemonSet that runs on these nodes."""
    return {"updatedNumberScheduled": nodes, "numberAvailable": nodes}


def cluster(
    record: Result = NOT_FOUND,
    differs: bool = True,
    available: int = 1,
    measured: str = "w1",
    verified: Result = NO_DIFF,
) -> FakeRunner:
    """Return a cluster with the node w1, where the pods of the Deployment run, and which reports metrics."""
    deployment = resource("Deployment", "metrics", spec={"replicas": 1})
    deployment["status"] = {"availableReplicas": available, "updatedReplicas": available}
    speakers = resource("DaemonSet", "speakers", spec={}, status={"desiredNumberScheduled": 2, **ds_status(available)})
    return (
        FakeRunner()
        .on("get configmap quorum-addons", record)
        .on("get apiservices", NOT_FOUND)
        .on("get secret", NOT_FOUND)
        .on("get -f")
        .on("patch --local", read_yaml)
        .on("get storageclasses", items())
        .on("diff", Result(1, "+kind: X\n") if differs else Result(0))
        .on("apply", Result(0, "x applied\n"))
        .on("delete")
        .on("get deployments,daemonsets", items(deployment, speakers))
        .on("get nodes", items(node("w1"), node("gone", ready=False)))
        .on("create --dry-run=server", verified)
        .on(f"get --raw {METRICS_PATH}", items({"metadata": {"name": measured}}))
    )


def converge(runner: FakeRunner, directory: Path, check: bool = False, **selected: dict[str, Any]) -> dict[str, Any]:
    params = {
        "addons": selected,
        "images": {},
        "mirror": directory.as_uri(),
        "wait": True,
        "timeout": 0,
        "kubeconfig": str(directory),
    }
    params["metrics_nodes"] = ["w1"]
    return cluster_addons.converge(SimpleNamespace(params=params, check_mode=check, warn=print), kubectl_of(runner))


def sent_objects(runner: FakeRunner, word: str) -> list[dict[str, Any]]:
    """Return the objects passed to the last kubectl call that contains this word."""
    text = next(call.stdin for call in reversed(runner.calls) if f" {word} " in call.line)
    documents = [json.loads(one) for one in (text or "").split("---\n") if one]
    return [item for one in documents for item in one.get("items", [one])]


def test_new_addon_is_recorded_and_applied_in_one_call(tmp_path: Path) -> None:
    runner = cluster()
    assert converge(runner, tmp_path, metrics=METRICS)["changed"]
    record, *objects = sent_objects(runner, "apply")
    assert record["data"] == {"metrics": "v1 ClusterRole /system:metrics\nv1 Deployment kube-system/metrics"}
    assert objects == METRICS["objects"]
    assert len([line for line in runner.lines() if " apply " in line]) == 1


def test_a_second_run_changes_nothing(tmp_path: Path) -> None:
    runner = cluster(recorded(metrics=METRICS), differs=False)
    result = converge(runner, tmp_path, metrics=METRICS)
    assert (result["changed"], result["removed"], result["diff"]) == (False, [], {"prepared": ""})
    assert not [line for line in runner.lines() if " apply " in line or " delete " in line]


@pytest.mark.parametrize("check", [True, False])
def test_deselected_addon_is_pruned_but_user_data_stays(tmp_path: Path, check: bool) -> None:
    runner = cluster(recorded(metrics=METRICS, storage=STORAGE), differs=False)
    result = converge(runner, tmp_path, check, metrics=METRICS)
    assert result["removed"] == ["v1 ConfigMap kube-system/storage"]
    assert result["changed"] and result["diff"] == {"prepared": "- v1 ConfigMap kube-system/storage\n"}
    if check:
        assert not [line for line in runner.lines() if " apply " in line or " delete " in line]
    else:
        assert sent_objects(runner, "delete") == [resource("ConfigMap", "storage")]
        record = next(call.stdin for call in runner.calls if " apply " in call.line)
        assert record and "metrics" in record and "storage" not in record


def test_record_is_deleted_with_the_last_addon(tmp_path: Path) -> None:
    runner = cluster(recorded(storage=STORAGE))
    assert converge(runner, tmp_path)["changed"]
    assert "delete configmap quorum-addons" in runner.lines()[-1]


def test_an_object_that_an_add_on_no_longer_has_is_deleted(tmp_path: Path) -> None:
    runner = cluster(recorded(metrics={"objects": [*METRICS["objects"], resource("Secret", "old")]}))
    assert converge(runner, tmp_path, metrics=METRICS)["removed"] == ["v1 Secret kube-system/old"]


def test_api_version_change_does_not_prune_the_object(tmp_path: Path) -> None:
    before = {"objects": [{**resource("Pool", "own"), "apiVersion": "metallb.io/v1beta1"}]}
    after = {"objects": [{**resource("Pool", "own"), "apiVersion": "metallb.io/v1"}]}
    assert converge(cluster(recorded(balancer=before)), tmp_path, balancer=after)["removed"] == []


def test_object_of_a_removed_kind_counts_as_deleted(tmp_path: Path) -> None:
    unserved = Result(1, "", 'no matches for kind "Pool" in version "v1"\nensure CRDs are installed first')
    runner = cluster(recorded(balancer={"objects": [resource("Service", "webhook"), resource("Pool", "own")]}))
    runner.on("delete --ignore-not-found", unserved, NO_DIFF)
    assert len(converge(runner, tmp_path)["removed"]) == 2
    assert [sorted(one) for one in deleted(runner)] == [["own", "webhook"], ["webhook"]]


def deleted(runner: FakeRunner) -> list[list[str]]:
    """Return the names passed to each kubectl delete."""
    texts = [call.stdin or "{}" for call in runner.calls if "delete --ignore" in call.line]
    return [[item["metadata"]["name"] for item in json.loads(text)["items"]] for text in texts]


def with_manifest(runner: FakeRunner, directory: Path, *objects: dict[str, Any]) -> dict[str, Any]:
    """Let the runner read a manifest with these objects, and return the add-on that has it."""
    text = "\n---\n".join(map(json.dumps, objects))
    (directory / "manifest.yaml").write_text(text, encoding="utf-8")
    runner.on("kustomize", whole_manifest).on("patch --local", Result(0, "".join(map(json.dumps, objects))))
    checksum = f"sha256:{hashlib.sha256(text.encode()).hexdigest()}"
    return {"manifest": "manifest.yaml", "checksum": checksum, "objects": [resource("Pool", "own")]}


@pytest.mark.parametrize(
    ("manager", "applied", "shared"),
    [("cilium", ["routes", "own"], ["gateways"]), ("quorum.kubernetes", ["gateways", "routes", "rule", "own"], [])],
)
def test_unmanaged_crds_are_skipped(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, manager: str, applied: list[str], shared: list[str]
) -> None:
    monkeypatch.setattr(charts, "CACHE_DIR", str(tmp_path / "store"))
    definitions = [resource("CustomResourceDefinition", name) for name in ("gateways", "routes")]
    existing = {**definitions[0], "metadata": {**definitions[0]["metadata"], "managedFields": [{"manager": manager}]}}
    runner = cluster().on("get -f -", listing(existing))
    addon = with_manifest(runner, tmp_path, *definitions, resource("ValidatingAdmissionPolicy", "rule"))
    assert converge(runner, tmp_path, gateway={**addon, "shared": True})["shared"] == shared
    assert [item["metadata"]["name"] for item in sent_objects(runner, "apply")[1:]] == applied


def test_manifest_objects_are_recorded_before_inline_objects(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(charts, "CACHE_DIR", str(tmp_path / "store"))
    objects = [resource("DaemonSet", "speakers"), resource("Service", "webhook")]
    runner = cluster()
    assert converge(runner, tmp_path, balancer=with_manifest(runner, tmp_path, *objects))["changed"]
    record, *applied = sent_objects(runner, "apply")
    assert applied == [*objects, resource("Pool", "own")]
    assert record["data"]["balancer"].splitlines()[0] == "v1 DaemonSet kube-system/speakers"


@pytest.mark.parametrize(
    ("manager", "unmanaged"), [("helm", {"metrics": "apiservices/metrics"}), ("quorum.kubernetes", {})]
)
def test_unmanaged_addon_is_skipped(tmp_path: Path, manager: str, unmanaged: dict[str, str]) -> None:
    existing = {"metadata": {"name": "metrics", "managedFields": [{"manager": manager}]}}
    runner = cluster().on("get apiservices metrics", Result(0, json.dumps(existing)))
    result = converge(runner, tmp_path, metrics=METRICS)
    assert result["others"] == unmanaged
    assert result["changed"] is not bool(unmanaged)


@pytest.mark.parametrize(
    ("broken", "why"),
    [
        ({"available": 0}, "metrics has 0 of 1 replicas available"),
        ({"measured": "w2"}, f"the API {METRICS_PATH} has no metrics for node w1"),
        (
            {"verified": Result(1, "", "failed calling webhook: refused")},
            "the add-on's admission webhook is not ready: failed calling",
        ),
    ],
)
def test_unhealthy_addon_is_an_error(tmp_path: Path, broken: dict[str, Any], why: str) -> None:
    with pytest.raises(QuorumError, match=f"E2211 .*: metrics: {why}"):
        converge(cluster(**broken), tmp_path, metrics=METRICS)


@pytest.mark.parametrize("kind", ["StorageClass", "IngressClass"])
@pytest.mark.parametrize(("other", "default"), [("false", "true"), ("true", "false")])
def test_only_one_class_is_the_default(tmp_path: Path, kind: str, other: str, default: str) -> None:
    mark = f"{kind.lower()}.kubernetes.io/is-default-class"
    managed = resource(kind, "a")
    managed["metadata"]["annotations"] = {mark: "true"}
    existing = items(managed, {"metadata": {"name": "b", "annotations": {mark: other}}})
    runner = cluster().on(f"get {kind.lower()}es -o", existing)
    converge(runner, tmp_path, classes={"objects": [managed]})
    assert sent_objects(runner, "apply")[1]["metadata"]["annotations"] == {mark: default}


def test_check_mode_without_a_cluster_would_install_all(tmp_path: Path) -> None:
    runner = FakeRunner()
    assert converge(runner, tmp_path / "none", check=True, metrics=METRICS)["diff"] == {"prepared": "+ metrics\n"}
    assert runner.calls == []


def test_broken_update_is_rolled_back_with_its_old_objects(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = [config_map("old"), daemon_set("v1")]
    record = addons.record_of({"agent": map(reference, before)})
    running = Cluster(record, *before)
    monkeypatch.setattr(cluster_addons, "Transaction", partial(Transaction, clock=running.clock, sleep=running.sleep))
    selected = {"agent": {"objects": [config_map("new"), daemon_set("missing")]}}
    params = {
        "addons": selected,
        "images": {},
        "mirror": "",
        "wait": True,
        "timeout": 60,
        "kubeconfig": str(tmp_path),
        "metrics_nodes": [],
    }
    with pytest.raises(QuorumError, match=r"E2763 .*ImagePullBackOff"):
        cluster_addons.converge(SimpleNamespace(params=params, check_mode=False), running.kubectl)
    assert {name for _kind, name in running.objects} == {addons.RECORD, "old", "agent"}
    assert running.objects["configmap", addons.RECORD]["data"] == record["data"]
    assert running.images() == dict.fromkeys(running.nodes, "v1")


@pytest.mark.parametrize("tool", MARKS)
@pytest.mark.parametrize("selected", [{}, {"metrics": METRICS}])
def test_an_addon_that_was_taken_over_is_only_forgotten(tmp_path: Path, tool: str, selected: dict[str, Any]) -> None:
    runner = cluster(recorded(metrics=METRICS)).on("get -f -", listing(owned(resource("Deployment", "metrics"), tool)))
    assert converge(runner, tmp_path, **selected)["removed"] == deleted(runner) == []
    assert [one["metadata"]["name"] for one in sent_objects(runner, "apply")] == [addons.RECORD]
    assert "delete configmap quorum-addons" in runner.lines()[-1]


def test_one_owned_object_does_not_hand_over_the_addon(tmp_path: Path) -> None:
    runner = cluster().on("get -f -", listing(owned(ROLE)))
    converge(runner, tmp_path, metrics=METRICS)
    assert sent_objects(runner, "apply")[1:] == [resource("Deployment", "metrics")]


def test_a_recreated_addon_is_not_deleted(tmp_path: Path) -> None:
    live = resource("Deployment", "metrics")
    live["metadata"]["managedFields"] = [{"manager": "kubectl"}]
    assert converge(cluster(recorded(metrics=METRICS)).on("get -f -", listing(live)), tmp_path)["removed"] == []


@pytest.mark.parametrize(("field", "shared"), [("f:spec", ["gateways", "rule"]), ("f:status", [])])
def test_newer_shared_objects_stay(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, field: str, shared: list[str]
) -> None:
    monkeypatch.setattr(charts, "CACHE_DIR", str(tmp_path / "store"))
    ours = [resource("CustomResourceDefinition", "gateways"), resource("ValidatingAdmissionPolicy", "rule")]
    managers = [{"manager": "quorum.kubernetes"}, {"manager": "other", "fieldsV1": {field: {}}}]
    live = [{**one, "metadata": {**one["metadata"], "managedFields": managers}} for one in ours]
    runner = cluster(recorded(gateway={"objects": ours})).on("get -f -", listing(*live))
    result = converge(runner, tmp_path, gateway={**with_manifest(runner, tmp_path, *ours), "shared": True})
    assert (result["shared"], result["removed"]) == (shared, [])


def test_a_secret_that_was_applied_empty_is_removed_with_its_addon(tmp_path: Path) -> None:
    live = resource("Secret", "webhook-cert")
    live["metadata"]["managedFields"] = [{"manager": "before-first-apply"}, {"manager": "controller"}]
    runner = cluster(recorded(metallb={"objects": [live]})).on("get -f -", listing(live))
    assert len(converge(runner, tmp_path)["removed"]) == 1

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_chart: rendering a chart with a verified helm, and applying it."""

from __future__ import annotations

import hashlib
import json
import os
import tarfile
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import charts
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download
from ansible_collections.quorum.kubernetes.plugins.modules import kube_chart
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import Cluster, Json, config_map, daemon_set

# The fake helm prints the values as the only object, and its arguments as a comment.
HELM = '#!/bin/sh\necho "# $*"\ncat\n'


def sha256(path: Path) -> str:
    return f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}"


@pytest.fixture
def params(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """Options with local archives of a chart and helm."""
    monkeypatch.setattr(charts, "CACHE_DIR", str(tmp_path / "store"))
    monkeypatch.setattr(download, "PAUSES", ())
    chart, program, helm = tmp_path / "net-1.0.0.tgz", tmp_path / "helm", tmp_path / "helm-v4.tar.gz"
    chart.write_bytes(b"the chart")
    program.write_text(HELM, encoding="utf-8")
    with tarfile.open(helm, "w:gz") as archive:
        archive.add(program, "linux-amd64/helm")
    return {
        "name": "net",
        "namespace": "kube-system",
        "url": chart.as_uri(),
        "checksum": sha256(chart),
        "values": config_map(mtu="1400"),
        "timeout": 300,
        "verify_traffic": True,
        "overwrite": True,
        "kubernetes_version": "1.37.1",
        "helm_url": helm.as_uri(),
        "helm_checksum": sha256(helm),
        "kubeconfig": str(tmp_path),
    }


def converge(params: dict[str, Any], api: Cluster, *items: Json, check: bool = False) -> dict[str, Any]:
    values = {"kind": "List", "items": items} if items else params["values"]
    return kube_chart.converge({**params, "values": values}, check, SubprocessRunner(), api.kubectl)


def test_values_are_passed_on_stdin_and_rendered_objects_are_applied(params: dict[str, Any]) -> None:
    api, runner = Cluster(), FakeRunner(SubprocessRunner())
    assert "configmap/settings serverside-applied" in kube_chart.converge(params, False, runner, api.kubectl)["applied"]
    (helm,) = runner.calls
    assert "template net /" in helm.line
    assert "--namespace kube-system --no-hooks --kube-version 1.37.1 --values -" in helm.line
    assert json.loads(helm.stdin or "") == params["values"]
    assert api.objects["configmap", "settings"]["data"] == {"mtu": "1400"}


def test_the_chart_sees_the_api_versions_of_the_cluster(params: dict[str, Any]) -> None:
    runner = FakeRunner(SubprocessRunner())
    kube_chart.converge(params, True, runner, Cluster().kubectl)
    assert runner.calls[0].argv[-2:] == ["--api-versions", "apps/v1,apps/v1/DaemonSet,v1,v1/Binding"]


@pytest.mark.parametrize(
    "offline", [Result(1, "", "Error: cluster-info not found"), Result(0, "cilium.io/helm-template-non-idempotent")]
)
def test_a_chart_that_needs_lookup_is_rendered_with_the_cluster(params: dict[str, Any], offline: Result) -> None:
    online = Result(0, json.dumps(config_map(ca="stored")))
    runner, api = FakeRunner().on("template", offline).on("template --dry-run=server --kubeconfig", online), Cluster()
    kube_chart.converge(params, False, runner, api.kubectl)
    assert api.objects["configmap", "settings"]["data"] == {"ca": "stored"}


def test_a_second_run_compares_without_a_download(params: dict[str, Any]) -> None:
    api = Cluster()
    converge(params, api)
    for url in ("url", "helm_url"):
        Path(params[url].removeprefix("file://")).unlink()
    assert converge(params, api)["changed"] is False


def test_check_mode_leaves_nothing_on_the_host(params: dict[str, Any]) -> None:
    assert converge(params, Cluster(), check=True)["changed"]
    assert not os.path.exists(charts.CACHE_DIR)
    assert converge({**params, "kubeconfig": "/proc/nonexistent"}, Cluster(), check=True)["changed"]


def test_helm_error_about_values_is_reported(params: dict[str, Any]) -> None:
    stderr = "Error: values don't meet the schema: MTU: want integer\n\nUse --debug flag to render out invalid YAML\n"
    with pytest.raises(QuorumError, match=r"E2754 .*MTU: want integer"):
        kube_chart.converge(params, False, FakeRunner().on("template", Result(1, "", stderr)), Cluster().kubectl)


def test_what_the_chart_no_longer_renders_is_deleted_except_secrets(params: dict[str, Any]) -> None:
    api = Cluster()
    converge(params, api, config_map(), daemon_set("v1", "envoy"), {**config_map("ca"), "kind": "Secret"})
    for check in (True, False):
        assert ("daemonset", "envoy") in api.objects
        result = converge(params, api, config_map(), check=check)
        assert (result["changed"], result["removed"]) == (True, ["apps/v1 DaemonSet net/envoy"])
    assert {name for _kind, name in api.objects} == {"quorum-chart-net", "settings", "ca"}
    assert not converge(params, api, config_map())["changed"]


def test_settings_that_helm_installed_are_overwritten_only_on_request(params: dict[str, Any]) -> None:
    api, no_overwrite = Cluster(config_map(mtu="9000"), manager="helm"), {**params, "overwrite": False}
    with pytest.raises(QuorumError, match=r"E2766 .*mtu: '9000' -> '1400'"):
        converge(no_overwrite, api)
    assert list(api.objects) == [("configmap", "settings")]
    assert converge(no_overwrite, api, config_map(mtu="9000", added="key"), check=True)["changed"]
    assert converge(params, api)["changed"]
    assert converge(no_overwrite, api, config_map(mtu="1300"))["changed"]


def test_a_chart_that_was_taken_over_is_neither_applied_nor_pruned(params: dict[str, Any]) -> None:
    api = Cluster()
    converge(params, api, config_map("old"), daemon_set("v1"))
    api.apply(owned(daemon_set("v2")))
    before = json.dumps(list(api.objects.values()))
    assert not converge({**params, "skip_owned": True, "timeout": 0}, api, daemon_set("v1"))["changed"]
    assert json.dumps(list(api.objects.values())) == before


def test_helm_runs_if_the_cache_forbids_execution(
    params: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    converge(params, Cluster())
    next(Path(charts.CACHE_DIR).glob("*-helm")).chmod(0o644)  # access() and execve() fail as with noexec
    monkeypatch.setattr(charts, "EXECUTABLE_DIR", str(tmp_path), raising=False)
    assert converge(params, Cluster())["changed"]
    assert not list(tmp_path.glob(".quorum-*"))

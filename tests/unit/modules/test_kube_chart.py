# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A chart is rendered by a verified helm, and applied where the cluster differs."""

from __future__ import annotations

import hashlib
import json
import os
import tarfile
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.api import charts
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import download
from ansible_collections.quorum.kubernetes.plugins.modules import kube_chart
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

# It prints what it was told: the values as the one object, its arguments as a comment.
HELM = '#!/bin/sh\necho "# $*"\ncat\n'


def sha256(path: Path) -> str:
    return f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}"


@pytest.fixture
def params(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """A chart and a helm that are on this machine."""
    monkeypatch.setattr(charts, "STORE", str(tmp_path / "store"))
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
        "values": {"mtu": 1400},
        "kubernetes_version": "1.37.1",
        "helm_url": helm.as_uri(),
        "helm_checksum": sha256(helm),
        "kubeconfig": str(tmp_path),
    }


def converge(params: dict[str, Any], api: FakeRunner, check: bool = False) -> dict[str, Any]:
    return kube_chart.converge(params, check, SubprocessRunner(), kubectl_of(api))


def test_the_values_reach_helm_on_standard_input_and_its_objects_the_api(params: dict[str, Any]) -> None:
    api = FakeRunner().on("diff", Result(1, "+x\n")).on("apply", Result(0, "daemonset.apps/net applied\n"))
    assert converge(params, api)["applied"] == ["daemonset.apps/net applied"]
    told, values = (api.calls[-1].stdin or "").removeprefix("---\n").splitlines()
    assert "template net /" in told
    assert told.endswith("--namespace kube-system --no-hooks --kube-version 1.37.1 --values -")
    assert json.loads(values) == {"mtu": 1400}


def test_a_second_run_compares_without_a_download(params: dict[str, Any]) -> None:
    api = FakeRunner().on("diff")
    converge(params, api)
    for url in ("url", "helm_url"):
        Path(params[url].removeprefix("file://")).unlink()
    assert converge(params, api)["changed"] is False


def test_check_mode_leaves_nothing_on_the_host(params: dict[str, Any]) -> None:
    assert converge(params, FakeRunner().on("diff", Result(1, "+x\n")), check=True)["changed"]
    assert not os.path.exists(charts.STORE)
    assert converge({**params, "kubeconfig": "/proc/nonexistent"}, FakeRunner(), check=True)["changed"]


def test_helm_says_what_is_wrong_with_the_values(params: dict[str, Any]) -> None:
    runner = FakeRunner().on("template", Result(1, "", "Error: values don't meet the schema: MTU: want integer\n"))
    with pytest.raises(QuorumError, match=r"E2754 .*MTU: want integer"):
        kube_chart.converge(params, False, runner, kubectl_of(FakeRunner()))

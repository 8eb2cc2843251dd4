# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_apply: applying objects only if the server-side diff is not empty."""

from __future__ import annotations

import hashlib
import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import charts
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kube_apply
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import Cluster, config_map, daemon_set

OBJECT: dict[str, Any] = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}


def converge(runner: FakeRunner, kubeconfig: Path, check: bool = False, **more: Any) -> dict[str, Any]:
    params = {"objects": [OBJECT], "manifests": [], "url": "", "new": False, "kubeconfig": str(kubeconfig), **more}
    runner.on("get secret", Result(1, "", "Error from server (NotFound)")).on("patch --local")
    return kube_apply.converge(
        {"name": "objects", "timeout": 300, "verify_traffic": True, **params}, check, kubectl_of(runner)
    )


def test_without_a_difference_nothing_is_applied(tmp_path: Path) -> None:
    runner = FakeRunner().on("diff --server-side")
    assert converge(runner, tmp_path)["changed"] is False
    assert not [line for line in runner.lines() if " apply " in line]


def test_a_difference_is_shown_and_applied(tmp_path: Path) -> None:
    runner = FakeRunner().on("diff", Result(1, "+kind: Namespace\n")).on("apply", Result(0, "namespace/a applied\n"))
    result = converge(runner, tmp_path)
    assert result == {
        "changed": True,
        "diff": {"prepared": "+kind: Namespace\n"},
        "applied": ["namespace/a applied"],
    }
    sent = [line for line in runner.lines() if " diff " in line or " apply " in line]
    assert [line.count("--force-conflicts --field-manager=quorum.kubernetes") for line in sent] == [1, 1]


@pytest.mark.parametrize(
    ("new", "address", "server"),
    [(True, "fd00::11", "https://[fd00::11]:8443"), (True, "", None), (False, "10.0.0.11", None)],
)
def test_new_cluster_uses_the_local_api_server(tmp_path, new, address, server):
    host = Host(tmp_path)
    if address:
        host.write(paths.API_SERVER_MANIFEST, f"- --advertise-address={address}\n- --secure-port=8443\n")
    assert kube_apply.local_server_url({"new": new, "kubeconfig": paths.ADMIN_CONF}, host.disk) == server
    assert kube_apply.local_server_url({"new": new, "kubeconfig": "/root/another.conf"}, host.disk) is None


def test_new_cluster_skips_the_diff(tmp_path: Path) -> None:
    runner = FakeRunner().on("apply", Result(0, "namespace/a applied\n")).on("diff", Result(1, "+x\n"))
    result = converge(runner, tmp_path, new=True)
    assert (result["changed"], result["applied"], len(runner.calls)) == (True, ["namespace/a applied"], 1)
    assert '"Namespace"' in result["diff"]["after"]
    assert converge(runner, tmp_path, check=True, new=True) == {"changed": True, "diff": {"prepared": "+x\n"}}


def test_check_mode_only_runs_the_diff(tmp_path: Path) -> None:
    runner = FakeRunner().on("diff", Result(1, "+x\n"))
    assert converge(runner, tmp_path, check=True)["changed"]
    assert [call.argv[4] for call in runner.calls] == ["get", "diff"]


def test_check_mode_without_a_cluster_would_create_all(tmp_path: Path) -> None:
    runner = FakeRunner()
    assert converge(runner, tmp_path / "none", check=True)["changed"]
    assert runner.calls == []


def test_nothing_to_apply(tmp_path: Path) -> None:
    assert converge(FakeRunner(), tmp_path, objects=[]) == {"changed": False}


@pytest.mark.parametrize("check", [False, True])
def test_a_manifest_is_downloaded_and_patched(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, check: bool) -> None:
    """kubectl merges the patches; the fake prints its input."""

    def kustomize(argv: list[str], _stdin: str | None) -> Result:
        kustomization = json.loads(Path(argv[-1], "kustomization.yaml").read_text(encoding="utf-8"))
        manifest = Path(argv[-1], *kustomization["resources"]).read_text(encoding="utf-8")
        return Result(0, f"{manifest}# {[json.loads(one['patch']) for one in kustomization['patches']]}\n")

    monkeypatch.setattr(charts, "CACHE_DIR", str(tmp_path / "store"))
    manifest = tmp_path / "net.yaml"
    manifest.write_text("kind: Namespace\n", encoding="utf-8")
    given = {"url": manifest.as_uri(), "checksum": f"sha256:{hashlib.sha256(manifest.read_bytes()).hexdigest()}"}
    runner = FakeRunner().on("kustomize", kustomize).on("diff", Result(1, "+x\n")).on("apply")
    assert converge(runner, tmp_path, check, objects=[], patches=[{"kind": "ConfigMap"}], **given)["changed"]
    assert runner.calls[-1].stdin == "---\nkind: Namespace\n# [{'kind': 'ConfigMap'}]\n"
    assert (tmp_path / "store").exists() is not check


@pytest.mark.parametrize("skip_owned", [True, False])
def test_owned_objects_are_skipped_on_request(skip_owned: bool) -> None:
    api = Cluster(owned(daemon_set("v2")))
    params = {"objects": [config_map(), daemon_set("v1")], "manifests": [], "url": "", "new": False, "name": "network"}
    params |= {"timeout": 0, "verify_traffic": False, "skip_owned": skip_owned}
    assert kube_apply.converge(params, False, api.kubectl)["changed"] is not skip_owned
    assert (("configmap", "settings") in api.objects) is not skip_owned

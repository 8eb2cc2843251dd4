"""The GitHub workflows only call make, and their jobs leave a developer's machine alone."""

from __future__ import annotations

import re
import subprocess
import sys
from types import ModuleType, SimpleNamespace

import pytest
import yaml

from tools.ci import host, native, upstream
from tools.collection_link import ROOT

WORKFLOWS = {path.stem: yaml.safe_load(path.read_bytes()) for path in sorted(ROOT.glob(".github/workflows/*.yml"))}


@pytest.mark.parametrize("name", WORKFLOWS)
def test_a_workflow_is_read_only_and_runs_make_or_pinned_actions(name: str) -> None:
    assert WORKFLOWS[name]["permissions"] == {"contents": "read"}
    for job in WORKFLOWS[name]["jobs"].values():
        for step in job["steps"]:
            assert re.fullmatch(r"(sudo )?make [^\n;&|]+|[\w/-]+@[0-9a-f]{40}", step.get("run") or step["uses"])


@pytest.mark.parametrize("name", WORKFLOWS)
def test_make_runs_with_the_python_of_the_project(name: str) -> None:
    for job in WORKFLOWS[name]["jobs"].values():
        files = [step.get("with", {}).get("python-version-file") for step in job["steps"]]
        assert ".python-version" in files or not any("run" in step for step in job["steps"])


@pytest.mark.parametrize("job", [native, upstream])
@pytest.mark.parametrize(
    "environment",
    [
        {},
        {"CI": "true", "GITHUB_ACTIONS": "true", "RUNNER_ENVIRONMENT": "self-hosted"},
        {"ACT": "true", "RUNNER_ENVIRONMENT": "github-hosted"},
    ],
)
def test_a_job_refuses_a_machine_that_is_not_disposable(
    job: ModuleType, environment: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(subprocess, "Popen", lambda argv, **_options: pytest.fail(f"it ran {argv}"))
    monkeypatch.setattr(host, "os", SimpleNamespace(environ=environment))
    monkeypatch.setattr(sys, "argv", ["job", "--container="])
    with pytest.raises(SystemExit, match="not a GitHub-hosted runner"):
        host.run_job(job.main)


def test_a_hosted_runner_is_its_own_host() -> None:
    assert host.root_command(None, "docker", {"RUNNER_ENVIRONMENT": "github-hosted"})[0] == "sudo"


@pytest.mark.parametrize("minor", upstream.versions.SUPPORTED)
def test_upstream_has_a_checksum_for_each_default_download(minor: str) -> None:
    inventories = [upstream.inventory_of(upstream.versions.example(minor), one) for one in upstream.FEATURES]
    files = [file for inventory in inventories for file in upstream.downloads.files(inventory)]
    assert [file.url for file in files if not file.sha256] == []
    for component in ("etcd", "helm", "calico", "cilium", "cri-dockerd", "cert-manager"):
        assert component in str(files)


def test_upstream_notices_when_kubeadm_uses_another_image() -> None:
    kubeadm = SimpleNamespace(run=lambda *_argv: "registry.k8s.io/pause:99\n")
    with pytest.raises(host.JobError, match="pause:99"):
        upstream.check_kubeadm_images(kubeadm, upstream.versions.DEFAULT)

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Paths on the controller are checked before the run, and never stop a backup, a restore or a revocation."""

from __future__ import annotations

import os
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import output_paths
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Output
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

from tools.collection_link import ROOT
from tools.plugin_loader import load_plugins

Codes = Callable[..., str]
BLOCKED = {"inventory_dir": "/dev/null/site"}
AWX = {"awx_job_id": 1}
ALICE = {"kube_user": "alice", "kube_user_role": "view"}
REPOSITORY = {"kube_backup_repository": "s3:s3.example.com/bucket"}


@pytest.fixture
def codes(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Codes:
    load_plugins()
    monkeypatch.delenv("CI", raising=False)

    def check(operation: str, **variables: object) -> str:
        raw, loader = world().raw, DataLoader()
        raw.values["cp1"].update(variables)
        variables = {"inventory_dir": str(tmp_path), **variables}
        raw.outputs = output_paths.find(raw, operation, lambda _host: variables, Templar(loader), loader)
        lines = report.check_inventory(raw, date.min, operation).lines
        return " ".join(line[:5] for line in lines if line[1:5] in ("0917", "0918", "0921"))

    return check


@pytest.mark.parametrize(
    ("operation", "variables", "expected"),
    [
        *((operation, BLOCKED, "E0917") for operation in ("build", "patch", "renew_certs")),
        *((operation, BLOCKED, "W0918") for operation in ("backup", "restore")),
        *((operation, BLOCKED, "") for operation in ("check", "reset", "downloads", "kubeconfig")),
        ("rotate", BLOCKED, "E0917 W0918"),
        ("inventory", BLOCKED, "W0918 W0918"),
        ("kubeconfig", {**BLOCKED, **ALICE}, "E0917"),
        ("kubeconfig", {**BLOCKED, **ALICE, "kube_user_revoke": "true"}, ""),
        ("build", {"kube_kubeconfig_path": "/dev/null/admin"}, "E0917"),
        ("build", {"inventory_dir": None}, "E0917"),
        ("build", {"inventory_dir": None, "kube_kubeconfig_path": "/tmp/missing/directory/admin"}, ""),
        ("build", {"kube_kubeconfig_path": f"{ROOT}/playbooks/steps/admin"}, "W0921"),
        ("build", AWX, "W0921"),
        ("kubeconfig", {**AWX, **ALICE}, "W0921"),
        ("inventory", AWX, ""),
        ("backup", AWX, "W0921"),
        ("backup", {**AWX, **REPOSITORY}, ""),
        ("backup", {**AWX, "kube_backup_fetch_directory": "/tmp/kept"}, ""),
        ("backup", {**AWX, "kube_backup_fetch_directory": ""}, ""),
    ],
)
def test_findings(codes: Codes, operation: str, variables: dict[str, object], expected: str) -> None:
    assert codes(operation, **variables) == expected


def test_a_read_only_directory_is_enough_for_an_existing_kubeconfig(
    codes: Codes, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "access", lambda path, _mode: path != tmp_path)  # root ignores the mode
    assert codes("build") == "E0917"
    (tmp_path / "kubernetes.kubeconfig").touch()
    assert codes("build") == "W0918"


@pytest.mark.parametrize(("value", "expected"), [("true", "W0921"), ("false", "")])
def test_a_ci_job(codes: Codes, value: str, expected: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CI", value)
    assert codes("backup") == expected


@pytest.mark.parametrize(("path", "expected"), [("/mnt/a", ""), ("/srv/a", "W0921"), ("/runner/project", "W0921")])
def test_only_a_volume_outlives_an_execution_environment(
    codes: Codes, path: str, expected: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AWX_ISOLATED_DATA_DIR", "/runner/artifacts/1")
    monkeypatch.setattr(os, "access", lambda _path, _mode: True)
    monkeypatch.setattr(os.path, "ismount", lambda path: str(path) in ("/", "/mnt", "/runner"))
    assert codes("backup", kube_backup_fetch_directory=path) == expected


@pytest.mark.parametrize(("operation", "expected"), [("backup", "this AWX job"), ("rotate", "")])
def test_only_backup_yml_fails_for_a_backup_that_is_not_kept(operation: str, expected: str) -> None:
    made, outputs = deployed(), (Output("kube_backup_fetch_directory", "/b", deleted_with="this AWX job"),)
    made.raw.deferred = output_paths.deferred(outputs, operation)
    assert made.plan()["backup_deleted_with"] == expected

"""The artefact test detects files that must not be shipped."""

from __future__ import annotations

from fnmatch import fnmatch
from pathlib import Path

import pytest
import yaml

from tools.artefact import ROOT, dead_links, unexpected


@pytest.mark.parametrize(
    "name",
    [
        "tests/unit/test_x.py",
        "lab/cli.py",
        ".github/workflows/ci.yml",
        "roles/node/.travis.yml",
        "plugins/modules/__pycache__/x.cpython-311",
        "roles/node/tasks/main.yml.orig",
        "inventory/sample/kubernetes.kubeconfig",
        "inventory/sample/backups/kubernetes-20261129T013000Z.tar",
        "inventory/vagrant/inventory.ini",
        "playbooks/cluster.retry",
    ],
)
def test_a_development_file_is_a_leak(name: str) -> None:
    assert unexpected(["README.md", name]) == [name]


@pytest.mark.parametrize(
    "name",
    [
        "inventory/sample/kubernetes.kubeconfig",
        "inventory/sample/backups/kubernetes-20261129T013000Z.tar",
        "etcd.snapshot.tar",
        "lists",
        "wheels",
    ],
)
def test_output_of_the_documented_commands_is_neither_packaged_nor_committed(name: str) -> None:
    not_packaged = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["build_ignore"]
    not_committed = [line.strip("/") for line in (ROOT / ".gitignore").read_text(encoding="utf-8").splitlines()]
    assert any(fnmatch(name, pattern) for pattern in not_packaged)
    assert any(fnmatch(name, pattern) for pattern in not_committed)


def test_a_user_file_is_not_a_leak() -> None:
    needed = ["MANIFEST.json", "roles/node/tasks/main.yml", "meta/runtime.yml", "plugins/filter/to_toml.py"]
    assert unexpected([*needed, "inventory", "inventory/sample", "inventory/sample/inventory.ini"]) == []
    assert unexpected(["SECURITY.md", "inventory/sample/ansible.cfg", "inventory/examples/hardened"]) == []


def test_a_link_to_a_file_that_is_not_shipped_is_named(tmp_path: Path) -> None:
    (tmp_path / "docs").mkdir()
    (tmp_path / "README.md").write_text("[a](docs/a.md#b) [web](https://example.com/x) [here](#c)", encoding="utf-8")
    (tmp_path / "docs/a.md").write_text("[up](../README.md) [lab](../lab/README.md#needs)", encoding="utf-8")
    assert dead_links(tmp_path) == ["docs/a.md: ../lab/README.md"]

"""The packages of plugins/module_utils are layers: each imports only from itself and from lower ones.

Tests mirror the source: plugins/module_utils/PACKAGE/FILE.py has tests/unit/PACKAGE/test_FILE.py, and
plugins/modules/NAME.py has tests/unit/modules/test_NAME.py.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from tools.collection_link import ROOT

MODULE_UTILS = ROOT / "plugins" / "module_utils"

#: Lowest first.
LAYERS = ("core", "host", "etcd", "api", "kubeadm", "rotation", "facts", "inventory", "plan", "checks", "conditions")
LAYERS += ("adoption",)

TESTS = ROOT / "tests" / "unit"
TESTED = {layer: MODULE_UTILS / layer for layer in LAYERS} | {
    name: ROOT / "plugins" / name for name in ("modules", "filter")
}

#: Files without logic of their own, or whose tests are elsewhere.
WITHOUT_TESTS = {
    **dict.fromkeys(
        ("adoption/component_settings", "adoption/node_settings", "adoption/layout"), "tested through description"
    ),
    **dict.fromkeys(("adoption/transaction", "adoption/machine"), "tested through adoption/node"),
    "adoption/report": "tested with adoption/cluster",
    **dict.fromkeys(
        [f"adoption/{name}" for name in ("survey", "member", "control_plane", "proxy", "leftovers")]
        + [f"modules/adoption_{name}" for name in ("info", "plan", "step")],
        "tests/clusters/kubespray runs it on real clusters",
    ),
    "api/schema": "types",
    "kubeadm/command": "shared options, which the tests of kubeadm_init, kubeadm_join and kubeadm_upgrade use",
    "api/cluster_lock": "tested against a real API server in tests/control_plane",
    "kubeadm/renewal": "tested through modules/kubeadm_certs, and in tests/control_plane",
    "kubeadm/renewal_timer": "a unit file, which the tests of modules/kubeadm_certs_timer install and run",
    "rotation/stages": "tested through rotation/planner and rotation/host",
    **dict.fromkeys(("rotation/layout", "rotation/store", "rotation/openssl"), "tested through rotation/host"),
    **dict.fromkeys(
        ("rotation/components", "rotation/published", "modules/kube_rotation", "modules/kube_rotation_cluster"),
        "tests/clusters/rotate runs it on real clusters",
    ),
    **dict.fromkeys(("modules/kube_rotation_plan", "modules/kube_rotation_keys"), "documentation of an action plugin"),
    "etcd/snapshot_content": "tested with the snapshots of a real etcd in tests/etcd",
    "kubeadm/authorities": "tested through kubeadm/backup_keys",
    "kubeadm/reissue": "tested through kubeadm/backup_keys",
    "modules/restore_keys": "tested with kubeadm/backup_keys",
    "modules/restore_kubelet": "tested with kubeadm/backup_keys",
    "plan/authorities": "tested through checks/authorities",
    "host/package_removal": "tested through host/apt_removal",
    "host/package_backends": "tested through host/dnf_manager",
    **dict.fromkeys(("host/dnf_removal", "host/package_task", "modules/apt_packages"), "tests/dnf uses real dnf"),
    **dict.fromkeys(("host/runtime_backends", "host/registry_credentials"), "tested through host/docker"),
    "core/paths": "names of files",
    "core/releases": "a table, which project/test_release.py compares with the command that writes it",
    "inventory/cis": "a table, which plan/test_hardening.py covers",
    "etcd/defragmentation": "tests/etcd runs it with real etcd",
    "modules/etcd_defrag": "tests/etcd runs it with real etcd",
    "etcd/backup_file": "modules/test_cluster_backup.py writes and reads both formats",
    "kubeadm/backup_secrets": "modules/test_cluster_backup.py backs up and restores these files",
    "kubeadm/scheduled_snapshot": "tests/etcd runs it with real etcd and restic",
    "modules/backup_repository": "tests/etcd runs it with real etcd and restic",
    "kubeadm/snapshot_timer": "plan/test_snapshots.py installs the timer and compares it with the plan",
    "plan/timers": "host/test_timers.py tests it with the facts that it reads",
    "inventory/codes": "a table, which project/test_errors_page.py compares with the page generated from it",
    "inventory/kubernetes": "a table, which project/test_release.py compares with the command that writes it",
    "inventory/variables": "a table, which project/test_variables.py compares with the pages generated from it",
    "modules/check_report": "documentation only: the action plugin of this name calls conditions",
    "modules/cluster_downloads": "documentation only: the action plugin of this name calls plan/downloads",
    "modules/cluster_plan": "documentation only: the action plugin of this name calls plan and checks",
    "modules/container_images": "passes its options to host/pulls",
    "modules/support_info": "passes its options to facts/support",
    "modules/validate_inventory": "documentation only: the action plugin of this name calls checks",
}

#: Tests of a whole package.
PACKAGE_WIDE = {f"checks/{name}" for name in ("advice", "good", "limited", "manifests", "properties", "table")}
PACKAGE_WIDE |= {f"checks/{name}" for name in ("other_inventories", "real_playbook", "real_values")}


def imports(path: Path) -> Iterator[tuple[str, str, str]]:
    """The layer, the module and the local name of each import from module_utils."""
    package = path.relative_to(ROOT / "plugins").parent.parts
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            place = [*package[: len(package) + 1 - node.level], *(node.module or "").split(".")]
            if place[0] == "module_utils" and len(place) > 1:
                for name in node.names:
                    module = place[2] if place[2:] and place[2] else name.name
                    yield place[1], module, name.asname or name.name


def test_every_package_is_a_layer_with_a_docstring() -> None:
    assert sorted(path.name for path in MODULE_UTILS.iterdir() if path.name != "__pycache__") == sorted(LAYERS)
    for layer in LAYERS:
        assert ast.get_docstring(ast.parse((MODULE_UTILS / layer / "__init__.py").read_text())), layer


@pytest.mark.parametrize("layer", LAYERS)
def test_a_layer_imports_nothing_from_higher_ones(layer: str) -> None:
    allowed = LAYERS[: LAYERS.index(layer) + 1]
    found = [
        f"{path.name} imports {module} from {other}"
        for path in (MODULE_UTILS / layer).glob("*.py")
        for other, module, _local in imports(path)
        if other not in allowed
    ]
    assert found == []


def test_a_module_keeps_its_name_or_is_aliased_as_package_and_name() -> None:
    """So that a reader finds the file of everything that is used."""
    found = [
        f"{path.name}: {layer}.{module} is {local}"
        for path in sorted((ROOT / "plugins").rglob("*.py"))
        for layer, module, local in imports(path)
        if local != module and f"import {module} as {local}" in path.read_text(encoding="utf-8")
        if local != f"{layer}_{module}"
    ]
    assert found == []


def files(folder: Path, prefix: str = "") -> set[str]:
    """Names of the Python files there, without their prefix."""
    return {path.stem[len(prefix) :] for path in folder.glob(f"{prefix}*.py") if path.stem != "__init__"}


def test_every_file_with_logic_has_a_test_file() -> None:
    code = {f"{name}/{file}" for name, folder in TESTED.items() for file in files(folder)}
    tests = {
        f"{name}/{file}" for name in TESTED for file in files(TESTS / name, "test_") | files(TESTS / name / "cases")
    }
    assert code - tests == set(WITHOUT_TESTS)
    assert tests - code == PACKAGE_WIDE, "a test file has the name of the file that it tests"

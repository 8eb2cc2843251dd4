# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Values and files beyond a limit are refused with that cause. Below it, long values take little time."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import (
    hook_files,
    inventory_yaml,
    manifest_files,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import Site
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

from tools.collection_link import ROOT

DEEP = "{a: " * 5000 + "1" + "}" * 5000
ALIASES = "{l0: &l0 [x, x]" + "".join(f", l{n + 1}: &l{n + 1} [*l{n}, *l{n}]" for n in range(22)) + "}"
TOO_DEEP = "is nested more than 100 levels deep"


@pytest.mark.parametrize(
    ("text", "count", "code", "cause"),
    [
        ("a", 50_000_000, "E0118", "is larger than 32 MiB"),
        ("a", 5_000_000, "E0904", "is larger than 4 MiB"),
        ("\"{{ 'a' * 5000000 }}\"", 1, "E0904", "is larger than 4 MiB"),
        (DEEP, 1, "E0118", TOO_DEEP),
    ],
    ids=["file", "value", "template", "depth"],
)
def test_a_playbook_names_the_limit(tmp_path: Path, text: str, count: int, code: str, cause: str) -> None:
    site = Site(tmp_path)
    site.playbook = ROOT / "playbooks" / "cluster.yml"
    site.write("group_vars/all/big.yml", f"kube_kubelet_config:\n  providerID: {text * count}\n")
    assert site.run("--tags", "inventory") == 2
    [line] = site.lines
    assert line.startswith(code)
    assert cause in line
    assert "big.yml" in line


def test_an_extra_variable_has_the_same_depth_limit(tmp_path: Path) -> None:
    site = Site(tmp_path)
    assert site.run("-e", json.dumps({"kube_kubelet_config": json.loads("[" * 101 + "]" * 101)})) == 2
    assert [(line[:5], TOO_DEEP in line) for line in site.lines] == [("E0904", True)]


@pytest.mark.parametrize(
    ("text", "cause"),
    [(DEEP, TOO_DEEP), (ALIASES, "aliases expanded"), ("&a {b: *a}", "aliases expanded")],
    ids=["depth", "aliases", "cycle"],
)
def test_every_kind_of_file_has_the_limits(tmp_path: Path, text: str, cause: str) -> None:
    (path := tmp_path / "file.yml").write_text(text)
    assert cause in manifest_files._validated(str(path), DataLoader()).problem
    assert cause in hook_files._inspect(str(path), DataLoader(), set()).problem
    assert cause in inventory_yaml.problems("hosts.yml", text, ())[0].message


def test_a_file_at_the_depth_limit_is_read(tmp_path: Path) -> None:
    nested = "{a: " * 99 + "*name" + "}" * 99
    (path := tmp_path / "file.yml").write_text(f"apiVersion: v1\nkind: X\nmetadata: {{name: &name x}}\nspec: {nested}")
    assert manifest_files._validated(str(path), DataLoader()).problem == ""


def shaped(kind: str, text: str) -> object:
    shapes = {
        "list": [text],
        "dict": {text: text, "providerID": text, "systemReserved": {"memory": text}, "syncFrequency": text},
        "args": [{"name": text, "value": text}, {"name": "goaway-chance", "value": text}],
        "taints": [{"key": text, "value": text, "effect": "NoSchedule"}],
        "records": [dict.fromkeys(("name", "path", "content"), text)],
    }
    return shapes.get(kind, text)


@pytest.mark.parametrize("unit", ["a", "1", " ", "a.", "a-", "a:", "/", "\n"])
def test_a_long_value_takes_no_quadratic_time(unit: str) -> None:
    """A quadratic pattern needs many seconds for this length."""
    text, slow = f"1{unit * (60_000 // len(unit))}!", {}
    for name, variable in ((name, one) for name, one in VARIABLES.items() if one.kind != "bool"):
        made = world(1, 0).set(name, shaped(variable.kind, text))
        started = time.process_time()
        report.check_inventory(made.raw, made.today)
        if (seconds := time.process_time() - started) > 2:
            slow[name] = seconds
    assert slow == {}

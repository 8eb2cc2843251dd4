# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The settings of each minor release are known, and values are parsed as Go does."""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import SUPPORTED
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import accepted

from tools.collection_link import ensure_link

CHANGES = {
    "1.35": {"flags": "kept gone changed:int", "Old": "field"},
    "1.36": {"flags": "-gone new:bool changed:duration", "Old": "-field"},
    "1.37": {"flags": "later"},
}


def test_each_release_has_the_changes_of_those_before() -> None:
    assert accepted.replay(CHANGES, "1.35") == {
        "flags": {"kept": "", "gone": "", "changed": "int"},
        "Old": {"field": ""},
    }
    assert accepted.replay(CHANGES, "1.36") == {"flags": {"kept": "", "new": "bool", "changed": "duration"}}
    assert "later" in accepted.replay(CHANGES, "1.37")["flags"]


def test_other_releases_have_no_data() -> None:
    assert accepted.accepted("1.99") == {}


@pytest.mark.parametrize("line", SUPPORTED)
def test_each_supported_release_is_known(line: str) -> None:
    table = accepted.accepted(line)
    assert table["KubeletConfiguration"]["maxPods"] == "int"
    assert {"flags of kubelet", "feature gates", "admission plugins", "Timeouts"} <= set(table)


@pytest.mark.parametrize(
    ("kind", "right", "wrong"),
    [
        ("", ["", "4", "two\nlines"], [4, True, None, ["a"]]),
        ("bool", [True, False], ["true", 1, 0]),
        ("int", [0, -1, 110, 110.0], ["110", 1.5, True]),
        ("float", [0.5, 1], ["0.5", False]),
        ("duration", ["0", "0s", "1h30m", "1.5h", "100ms"], [30, "30", "7d", "", "-5s"]),
        ("duration|int", ["5s", 0, 5_000_000], ["5", True]),
        ("quantity", ["500Mi", "2G", "0.5", "100m", 1, "1e3"], ["1GB", "500 Mi", "500mb", ""]),
        ("size", ["500Mi"], [500, "1GB"]),
        ("threshold", ["10%", "500Mi"], [10, "ten"]),
    ],
)
def test_values_are_parsed_as_in_go(kind: str, right: list[object], wrong: list[object]) -> None:
    assert [value for value in right if not accepted.is_of_type(kind, value)] == []
    assert [value for value in wrong if accepted.is_of_type(kind, value)] == []


def test_the_table_is_only_read_when_an_inventory_needs_it() -> None:
    room = "ansible_collections.quorum.kubernetes.plugins.plugin_utils"
    code = f"import sys; import {room}._checks.report; print('{room}._inventory.kubernetes' in sys.modules)"
    argv = [sys.executable, "-c", code]
    found = subprocess.run(argv, env={"PYTHONPATH": str(ensure_link())}, capture_output=True, text=True, check=True)
    assert found.stdout == "False\n"

"""plugins/module_utils has rooms: each says what is in it, and takes nothing from those that stand above it.

Tests stand as the code does: those of plugins/module_utils/ROOM/FILE.py are in tests/unit/ROOM/test_FILE.py, those of
plugins/modules/NAME.py in tests/unit/modules/test_NAME.py. So whoever changes a file knows where they are.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from tools.collection_link import ROOT

HOUSE = ROOT / "plugins" / "module_utils"

#: From the ground up: a room may take from those before it.
ROOMS = ("core", "host", "etcd", "api", "kubeadm", "facts", "inventory", "plan", "checks", "conditions")

TESTS = ROOT / "tests" / "unit"
TESTED = {room: HOUSE / room for room in ROOMS} | {name: ROOT / "plugins" / name for name in ("modules", "filter")}

#: Files that decide nothing, and why.
WITHOUT_TESTS = {
    "core/paths": "names of files",
    "core/releases": "a table, which project/test_release.py compares with the command that writes it",
    "inventory/codes": "a table, which project/test_errors_page.py compares with the page that is made of it",
    "inventory/kubernetes": "a table, which project/test_release.py compares with the command that writes it",
    "inventory/variables": "a table, which project/test_variables.py compares with the pages that are made of it",
    "modules/check_report": "documentation alone: the action plugin of this name asks conditions",
    "modules/cluster_downloads": "documentation alone: the action plugin of this name asks plan/downloads",
    "modules/cluster_plan": "documentation alone: the action plugin of this name asks plan and checks",
    "modules/container_images": "hands its options to host/pulls",
    "modules/validate_inventory": "documentation alone: the action plugin of this name asks checks",
}

#: Tests of a whole room.
OF_A_ROOM = {f"checks/{name}" for name in ("advice", "good", "limited", "manifests", "properties", "table")}
OF_A_ROOM |= {f"checks/{name}" for name in ("other_inventories", "real_playbook", "real_values")}


def imports(path: Path) -> Iterator[tuple[str, str, str]]:
    """The room, the module and the local name of everything that a file takes from the rooms."""
    package = path.relative_to(ROOT / "plugins").parent.parts
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            place = [*package[: len(package) + 1 - node.level], *(node.module or "").split(".")]
            if place[0] == "module_utils" and len(place) > 1:
                for name in node.names:
                    module = place[2] if place[2:] and place[2] else name.name
                    yield place[1], module, name.asname or name.name


def test_every_room_has_a_sentence_at_its_door() -> None:
    assert sorted(path.name for path in HOUSE.iterdir() if path.name != "__pycache__") == sorted(ROOMS)
    for room in ROOMS:
        assert ast.get_docstring(ast.parse((HOUSE / room / "__init__.py").read_text())), room


@pytest.mark.parametrize("room", ROOMS)
def test_a_room_takes_nothing_from_above(room: str) -> None:
    allowed = ROOMS[: ROOMS.index(room) + 1]
    found = [
        f"{path.name} takes {module} from {other}"
        for path in (HOUSE / room).glob("*.py")
        for other, module, _local in imports(path)
        if other not in allowed
    ]
    assert found == []


def test_a_module_keeps_its_name_or_is_called_by_room_and_name() -> None:
    """So that a reader finds the file of everything that is used."""
    found = [
        f"{path.name}: {room}.{module} is {local}"
        for path in sorted((ROOT / "plugins").rglob("*.py"))
        for room, module, local in imports(path)
        if local != module and f"import {module} as {local}" in path.read_text(encoding="utf-8")
        if local != f"{room}_{module}"
    ]
    assert found == []


def files(folder: Path, begin: str = "") -> set[str]:
    """Names of the Python files there, without what they begin with."""
    return {path.stem[len(begin) :] for path in folder.glob(f"{begin}*.py") if path.stem != "__init__"}


def test_what_decides_has_its_tests_beside_it() -> None:
    code = {f"{name}/{file}" for name, folder in TESTED.items() for file in files(folder)}
    tests = {
        f"{name}/{file}" for name in TESTED for file in files(TESTS / name, "test_") | files(TESTS / name / "cases")
    }
    assert code - tests == set(WITHOUT_TESTS)
    assert tests - code == OF_A_ROOM, "a test file has the name of the file that it tests"

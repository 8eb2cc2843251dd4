"""The interface that interface.yml records still exists, and only what the guides show is public."""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project import interface
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tests.support.runs import by_hand
from tools import plugin_docs, variables
from tools.collection_link import ROOT

PROMISED = load(ROOT / "tests/unit/project/interface.yml")
NOW = interface.read()


def missing(promised: Any, now: Any, place: str = "") -> list[str]:
    """Return the locations of the promised names that are missing."""
    if isinstance(promised, dict):
        if not isinstance(now, dict):
            return [place]
        new_options = {name: kind for name, kind in now.items() if isinstance(kind, str) and name not in promised}
        added = [name for name, kind in new_options.items() if "required" in kind.split()]
        return [f"{place} {name} is required now" for name in added] + [
            one for name, kind in promised.items() for one in missing(kind, now.get(name), f"{place} {name}")
        ]
    if isinstance(promised, list):
        return [place] if now is None else [f"{place} {name}" for name in promised if name not in now]
    kinds, there = set(str(promised).split()), set(str(now).split())
    return [] if kinds <= there | {"required"} and "required" not in there - kinds else [f"{place} is {now}"]


@pytest.mark.parametrize("kind", NOW)
def test_the_promised_interface_still_exists(kind: str) -> None:
    assert missing(PROMISED[kind], NOW[kind]) == []


def test_the_public_plugins_are_those_that_the_guides_use() -> None:
    """Mark a new one with "(internal)" at the end of its short description, or show it in docs/own-playbook.md."""
    guides = [path for path in ROOT.glob("docs/*.md") if path.name not in (*variables.MADE, "architecture.md")]
    text = "\n".join(path.read_text(encoding="utf-8") for path in guides)
    used = set(re.findall(r"(?<!role: )(?<!name: )quorum\.kubernetes\.(\w+)", text))
    for directory in ("modules", "filter", "lookup"):
        existing = {path.stem for path in ROOT.glob(f"plugins/{directory}/*.py")}
        assert set(plugin_docs.public(directory)) == used & existing


def test_the_public_entry_points_are_those_that_the_guides_call() -> None:
    page = ROOT.joinpath("docs/own-playbook.md").read_text(encoding="utf-8")
    called = {(name, "main") for name in re.findall(r"- role: (\S+)", page)}
    manual_join, _command = by_hand.documented()
    imports = [task["ansible.builtin.import_role"] for task in manual_join["tasks"]]
    called |= {(one["name"], one["tasks_from"]) for one in imports}
    assert {(f"quorum.kubernetes.{role}", name) for role, points in NOW["roles"].items() for name in points} == called


@pytest.mark.parametrize("role", variables.roles())
def test_the_readme_of_a_role_says_whether_it_is_public(role: str) -> None:
    readme = ROOT.joinpath("roles", role, "README.md").read_text(encoding="utf-8")
    assert ("This role is [internal]" in readme) == (role not in NOW["roles"])


def test_a_breaking_change_is_detected() -> None:
    promised = {"module": {"options": {"name": "str a b", "free": "int"}, "returns": ["x"]}}
    broken = {"module": {"options": {"name": "str a", "free": "int required", "new": "str required"}, "returns": []}}
    assert missing(promised, promised) == []
    assert missing({"untagged.yml": []}, {}) == [" untagged.yml"]
    assert missing(promised, broken) == [
        " module options new is required now",
        " module options name is str a",
        " module options free is int required",
        " module returns x",
    ]

"""The interface that interface.yml records still exists."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project import interface
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT

PROMISED = load(ROOT / "tests/unit/project/interface.yml")
NOW = interface.read(ROOT)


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

"""The released interface still exists."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project import interface
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT

PROMISED = {
    commit: load(ROOT / "tests/unit/project" / f"{commit}.yml")
    for commit in ("70bc996", "922012a", "73046c7b", "8a4800f6", "6b798027")
}
NOW = interface.read(ROOT)
#: Role variables that never had an effect. Ansible accepts unknown variables for a role.
WITHOUT_EFFECT = {"preflight_node_ip", "remove_node_control_planes"}


def missing(promised: Any, now: Any, place: str = "") -> list[str]:
    """Return the locations of the released names that are missing."""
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


@pytest.mark.parametrize("commit", PROMISED)
@pytest.mark.parametrize("kind", NOW)
def test_the_released_interface_still_exists(commit: str, kind: str) -> None:
    broken = missing(PROMISED[commit][kind], NOW[kind])
    assert [one for one in broken if not WITHOUT_EFFECT & set(one.split())] == []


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

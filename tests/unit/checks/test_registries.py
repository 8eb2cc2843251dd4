# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Findings about kube_registries never quote a password, wherever a typo has put it."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world


@pytest.mark.parametrize(
    "value",
    [
        "hunter2" * 20,
        [{"registry": "r.example.com", "pass": "hunter2" * 20}],
        {"me:hunter2@r.example.com": {"username": "me"}},
        {"r.example.com": {"username": "me", "password:hunter2": None}},
        {"r.example.com": {"username": "me:hunter2", "password": "other"}},
        {"r.example.com": {"ca": "hunter2"}},
        {"r.example.com": ["me", "hunter2"]},
    ],
)
def test_one_line_without_the_password(value: object) -> None:
    (line,) = world().set("kube_registries", value).check().lines
    assert line.startswith("E")
    assert "hunter" not in line
    assert "not shown" not in line, "the generic redaction would not say what is wrong"


def test_other_findings_still_name_the_registry() -> None:
    made = world().set("kube_registries", {"r.example.com": {"username": "me", "password": "hunter2"}})
    (line,) = made.set("kube_registry_mirrors", {"docker.io": ["r.example.com"]}).check().lines
    assert "https://r.example.com" in line

# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What AWX surveys pass as extra variables: null for a blank text, a list of choices, a final newline."""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

BLANK = [name for name, one in VARIABLES.items() if one.default == "" and not (one.secret or one.required)]


def test_blank_texts_are_the_defaults() -> None:
    made = world()
    for name in BLANK:
        made.set(name, None)
    assert made.check().findings == world().check().findings
    assert made.plan() == world().plan()


def test_no_role_gets_null_for_a_blank_text() -> None:
    nulls = dict.fromkeys(BLANK)
    for path in sorted(ROOT.glob("roles/*/defaults/main.yml")):
        role = path.parts[-3]
        for name, value in load(path).items() if role != "decisions" else ():
            if nulls.keys() & set(re.findall(r"\w+", str(value))):
                assert render(role, name, inventory_hostname="w1", **nulls) is not None, name


@pytest.mark.parametrize(
    ("name", "given", "read"),
    [
        ("kube_maintenance_hosts", ["w1", "w2"], "w1,w2"),
        ("kube_remove_hosts", ["w1"], "w1"),
        ("kube_remove_hosts", [], ""),
        ("kube_version", "1.37.1\n", "1.37.1"),
        ("kube_version", "v1.37.1\r\n", "1.37.1"),
    ],
)
def test_choices_and_text_areas_are_accepted(name: str, given: object, read: str) -> None:
    made = world().set(name, given)
    assert (made.check().errors, made.inventory.text(name)) == ((), read)
